import { list } from '../main.js';

export const show = (window.show = (items) => {
  list.innerHTML = items.map((item) => `<li>${item}</li>`).join('');
});
