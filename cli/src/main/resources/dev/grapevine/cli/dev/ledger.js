// The views of the ledger, which are read again whenever the network has changed.
import {$, element, fill, offer, read} from './page.js';
import {connectControls, updateControls} from './workbench.js';

const paging = {before: '', start: '', query: ''};
const expanded = new Set();
let shown = '';
let latestRefresh = 0;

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
    'caller': transaction.creator,
    'result': transaction.result,
    'reads': transaction.reads,
    'writes': transaction.writes,
    'private writes': transaction.privateWrites,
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

async function showHistory(query, {key, exactKey}) {
  try {
    const {changes} = await read('history', {...query, key: exactKey});
    $('history-key').textContent = readable(key);
    fill('changes', changes.map(({version, time, call, value}) => [version, time, call, value]));
    $('history').showModal();
  } catch (failure) {
    $('note').textContent = failure.message;
  }
}

// Fabric keeps no history of private keys.
function keyCell(query, entry) {
  if (query.collection) {
    return readable(entry.key);
  }
  const link = element('button', readable(entry.key));
  link.title = 'Show the history of this key';
  link.onclick = () => showHistory(query, entry);
  return link;
}

// A wrong query must not hide the blocks, so its error becomes the note of an empty result.
function readState(query) {
  if (!query.chaincode) {
    return {keys: []};
  }
  return read(query.query ? 'query' : 'state', query).catch(failure => ({keys: [], note: failure.message}));
}

function show(query, blocks, state) {
  fill('blocks', blocks.map(block => [block.number, element('div', ...block.transactions.map(each => describe(each, block)))]));
  fill('events', blocks.flatMap(block => block.transactions).filter(each => each.event)
    .map(({position, event}) => [position, event.chaincode, event.name, event.payload]));
  fill('state', state.keys.map(entry => [keyCell(query, entry), entry.value, entry.version]));
  $('note').textContent = state.note ?? '';
  const oldest = blocks.at(-1)?.number;
  pageButton('newest', paging.before, {before: ''});
  pageButton('older', oldest, {before: oldest});
  pageButton('first', paging.start, {start: ''});
  pageButton('next', state.next, {start: state.next});
}

// An unchanged text is left alone, so that the user can select it.
function showProblems(problems) {
  const lines = problems.map(({time, text}) => time ? `${time} ${text}` : text).join('\n');
  $('problems').hidden = lines === '';
  if ($('problem-lines').textContent !== lines) {
    $('problem-lines').textContent = lines;
  }
}

async function refresh() {
  const thisRefresh = ++latestRefresh;
  try {
    const [channels, status, {problems}] = await Promise.all([read('network'), read('status'), read('problems')]);
    showProblems(problems);
    const channel = offer('channel', Object.keys(channels));
    const {heights, users, chaincodes} = channels[channel];
    const organisation = offer('organisation', Object.keys(heights));
    const chaincode = offer('chaincode', Object.keys(chaincodes));
    const collection = offer('collection', ['', ...chaincodes[chaincode] ?? []]);
    updateControls(status, channel, users[organisation]);
    const query = {channel, organisation, chaincode, collection, ...paging};
    const wanted = JSON.stringify([query, heights, status.restorations]);
    if (wanted !== shown) {
      const [{blocks}, state] = await Promise.all([read('blocks', query), readState(query)]);
      if (thisRefresh === latestRefresh) {
        show(query, blocks, state);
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

// A query pages by bookmarks, so the first key applies only without one.
function search(change = {}) {
  const query = $('query').value.trim();
  $('start').disabled = query !== '';
  turn({...change, query, start: query ? '' : $('start').value});
}

for (const id of ['channel', 'organisation', 'chaincode', 'collection']) {
  $(id).onchange = () => search({before: ''});
}
$('start').oninput = $('query').onchange = () => search();
$('close').onclick = () => $('history').close();
connectControls(refresh);
poll();
