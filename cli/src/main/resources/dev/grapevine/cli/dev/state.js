// The keys of a contract or a collection, chosen by their beginning, by their parts or by a rich query.
import {follower, read} from './api.js';
import {isConfirmation} from './field.js';
import {$, element, link, list, offer, say} from './page.js';
import {pager} from './pager.js';
import {scope} from './scope.js';
import {signal} from './signals.js';
import {SEPARATOR, keyView, partView, unescaped, visibleString} from './text.js';
import {valueView} from './value.js';

// The path has the chosen parts of a composite key.
const search = {path: [], query: ''};
const pages = pager('key-pages');
let searchedSpace = '';

function searchFor(change) {
  Object.assign(search, change);
  pages.reset();
  $('prefix').disabled = search.query !== '';
  signal('refresh');
}

function browse(path) {
  $('prefix').value = '';
  $('parts').focus();
  searchFor({path});
}

function partsView({path, parts, moreParts}) {
  return element('div.row',
    path.length > 0 ? link('All keys', () => browse([])) : element('span.note', 'Composite keys'),
    path.map((part, i) => ['›', link(element('b', partView(part)), () => browse(path.slice(0, i + 1)))]),
    parts.length > 0 && '›',
    parts.map(part => link(partView(part), () => browse([...path, part]))),
    moreParts && element('span.note', 'Type the beginning of a part to find more.'));
}

// Fabric keeps no history of private keys.
const entryView = ({exactKey: key, exactValue, version, collection}) => element('li.pair',
  element('div',
    collection ? keyView(key) : link(keyView(key), () => signal('history', {...scope(), key})),
    element('div.note', 'version ', link(version, () => signal('transaction', {position: version})))),
  element('div', valueView(exactValue)));

// A deleted key is in no list, so only its whole name leads to its history.
const absentKeyView = key => link(['History of ', keyView(key)], () => signal('history', {...scope(), key}));

function emptyNote(start, filter) {
  if (start) {
    return 'There are no further keys.';
  }
  return filter ? 'No key matches.' : 'There are no keys.';
}

function show({keys = [], parts = [], moreParts, note = '', failed, next}, {collection, path, query, prefix, start}) {
  list('parts', !query && path.length + parts.length > 0 ? [{path, parts, moreParts}] : [], partsView);
  list('state', keys.map(entry => ({...entry, collection})), entryView);
  say('note', visibleString(note), failed ? 'bad' : 'note');
  $('state').dataset.empty = failed ? '' : emptyNote(start, query || prefix);
  const key = prefix.startsWith(SEPARATOR) && !prefix.endsWith(SEPARATOR) ? prefix + SEPARATOR : prefix;
  const mayBeDeleted = $('prefix').value && !collection && !query && !start && !keys.some(entry => entry.exactKey === key);
  list('absent-key', mayBeDeleted ? [key] : [], absentKeyView);
  pages.shown(next);
}

// A wrong query is no failure of the network, so its error becomes the note of an empty result.
async function load(query) {
  try {
    return query.chaincode ? await read(query.query ? 'query' : 'state', query) : {};
  } catch (failure) {
    if (!query.query || !failure.status) {
      throw failure;
    }
    return {note: failure.message, failed: true};
  }
}

const follow = follower(load, show);

export function updateState(collections, revision) {
  const space = {...scope(), collection: offer('collection', ['', ...collections], {label: name => name || 'public state'})};
  if (JSON.stringify(space) !== searchedSpace) {
    searchedSpace = JSON.stringify(space);
    search.path = [];
    pages.reset();
  }
  // A whole composite key can be typed with escapes.
  const typed = $('prefix').value.replace(/^\\u0000.*/, unescaped);
  const prefix = search.path.length > 0 ? ['', ...search.path, typed].join(SEPARATOR) : typed;
  return follow({...space, ...search, prefix, start: pages.start(), revision});
}

const runQuery = () => searchFor({query: $('query').value.trim()});

$('collection').onchange = $('prefix').oninput = () => searchFor();
$('run-query').onclick = $('query').onchange = runQuery;
$('query').onkeydown = event => {
  if (isConfirmation(event)) {
    event.preventDefault();
    runQuery();
  }
};
