'use strict';

const $ = id => document.getElementById(id);
const paging = {before: '', start: ''};
const expanded = new Set();
let shown = '';
let latestRefresh = 0;

// Strings become text nodes, so no client text is ever parsed as HTML.
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function fill(id, rows) {
  $(id).replaceChildren(...rows.map(cells => element('tr', ...cells.map(cell => element('td', element('div', cell))))));
}

// Updates the choices of a list, and returns the selected one.
function offer(id, values) {
  const list = $(id);
  if (JSON.stringify([...list.options].map(option => option.value)) !== JSON.stringify(values)) {
    list.replaceChildren(...values.map(value => new Option(value || 'public', value, false, value === list.value)));
  }
  return list.value;
}

function pageButton(id, enabled, change) {
  $(id).disabled = !enabled;
  $(id).onclick = () => turn(change);
}

function turn(change) {
  Object.assign(paging, change);
  refresh();
}

function describe(transaction, block) {
  const code = element('span', transaction.code);
  code.className = transaction.code === 'VALID' ? 'valid' : 'invalid';
  const facts = Object.entries({
    'ID': transaction.id,
    'position': transaction.position,
    'time': transaction.time,
    'creator': transaction.creator,
    'result': transaction.result,
    'reads': transaction.reads,
    'writes': transaction.writes,
    'block hash': block.hash,
  }).filter(([, value]) => value);
  const details = element('details',
    element('summary', code, ' ', transaction.call, transaction.explanation && '\n' + transaction.explanation),
    element('dl', ...facts.flatMap(([name, value]) => [element('dt', name), element('dd', value)])));
  details.open = expanded.has(transaction.id);
  details.ontoggle = () => details.open ? expanded.add(transaction.id) : expanded.delete(transaction.id);
  return details;
}

// Zero bytes separate the parts of a composite key.
function readable(key) {
  return key.startsWith('\\u0000') ? key.replaceAll('\\u0000', ' · ').trim() : key;
}

function show(blocks, state) {
  fill('blocks', blocks.map(block => [block.number, element('div', ...block.transactions.map(each => describe(each, block)))]));
  fill('events', blocks.flatMap(block => block.transactions).filter(each => each.event)
    .map(({position, event}) => [position, event.chaincode, event.name, event.payload]));
  fill('state', state.keys.map(({key, value, version}) => [readable(key), value, version]));
  const oldest = blocks.at(-1)?.number;
  pageButton('newest', paging.before, {before: ''});
  pageButton('older', oldest, {before: oldest});
  pageButton('first', paging.start, {start: ''});
  pageButton('next', state.next, {start: state.next});
}

async function read(route, query) {
  const response = await fetch(route + '?' + new URLSearchParams(query))
    .catch(() => Promise.reject(new Error('The network is not running.')));
  const body = await response.json();
  if (!response.ok) {
    throw new Error(body.error);
  }
  return body;
}

async function refresh() {
  const thisRefresh = ++latestRefresh;
  try {
    const channels = await read('network');
    const channel = offer('channel', Object.keys(channels));
    const {heights, chaincodes} = channels[channel];
    const organisation = offer('organisation', Object.keys(heights));
    const chaincode = offer('chaincode', Object.keys(chaincodes));
    const collection = offer('collection', ['', ...chaincodes[chaincode] ?? []]);
    const query = {channel, organisation, chaincode, collection, ...paging};
    const wanted = JSON.stringify([query, heights]);
    if (wanted !== shown) {
      const [{blocks}, state] = await Promise.all([read('blocks', query), chaincode ? read('state', query) : {keys: []}]);
      if (thisRefresh === latestRefresh) {
        show(blocks, state);
        shown = wanted;
      }
    }
    $('error').textContent = '';
  } catch (failure) {
    shown = '';
    $('error').textContent = failure.message;
  }
}

async function poll() {
  await refresh();
  setTimeout(poll, 1000);
}

document.querySelectorAll('select').forEach(list => list.onchange = () => turn({before: '', start: $('start').value}));
$('start').oninput = () => turn({start: $('start').value});
poll();
