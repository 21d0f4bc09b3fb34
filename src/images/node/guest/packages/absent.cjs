// Stands for a module that a package can do without.
module.exports = {};
