function add(name) {
  const request = new XMLHttpRequest();
  request.open('POST', 'items');
  request.responseType = 'json';
  request.setRequestHeader('Content-Type', 'application/json');
  request.onload = () => show(request.response);
  request.send(JSON.stringify({ name }));
  localStorage.last = name;
}

document.addEventListener('DOMContentLoaded', () => {
  order.textContent = `body ${bodyInHead}, ${document.readyState}`;
});
