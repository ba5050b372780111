// The parts that the views of the ledger and the controls of the workbench share.

export const $ = id => document.getElementById(id);

// Strings become text nodes, so no client text is ever parsed as HTML.
export function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

export function fill(id, rows) {
  $(id).replaceChildren(...rows.map(cells => element('tr', ...cells.map(cell => element('td', element('div', cell))))));
}

// Updates the choices of a list, and returns the selected one.
export function offer(id, values, preferred = '') {
  const list = $(id);
  if (JSON.stringify([...list.options].map(option => option.value)) !== JSON.stringify(values)) {
    const selected = values.includes(list.value) ? list.value : preferred;
    list.replaceChildren(...values.map(value => new Option(value || 'public', value, false, value === selected)));
  }
  return list.value;
}

async function request(url, options) {
  const response = await fetch(url, options).catch(() => Promise.reject(new Error('The network is not running.')));
  const body = await response.json();
  if (!response.ok) {
    throw new Error(body.error);
  }
  return body;
}

export function read(route, query) {
  return request(route + '?' + new URLSearchParams(query));
}

export function send(route, body) {
  return request(route, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});
}
