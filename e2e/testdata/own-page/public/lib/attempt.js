export const attempt = (...call) => fetch(...call).then((response) => response.text(), (error) => error.name);
