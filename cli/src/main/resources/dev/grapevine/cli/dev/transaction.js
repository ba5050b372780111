// The dialog with a transaction and what it has changed.
import {read} from './api.js';
import {openDialog} from './dialog.js';
import {element, link} from './page.js';
import {scope} from './scope.js';
import {on, signal} from './signals.js';
import {callView, codeView, keyView, prose, visible} from './text.js';
import {valueView} from './value.js';

const section = (title, content) => content.length > 0 && [element('h3', title), content];

const entries = items => items.length > 0 ? [element('ul.entries', items)] : [];

// Fabric keeps no history of private keys, so only a public key is a link.
function keyHeading({chaincode, collection, key, keyHash}, {channel, organisation, chaincode: called}) {
  const name = key === undefined ? element('span.data', `hash ${keyHash}`) : keyView(key);
  return [
    collection ? name : link(name, () => signal('history', {channel, organisation, chaincode, key})),
    collection && element('span.note', 'in the collection ', visible(collection)),
    chaincode !== called && element('span.note', 'of ', visible(chaincode)),
  ];
}

const changeView = (change, transaction) => element('li',
  element('div.row', keyHeading(change, transaction)),
  element('div.comparison',
    element('div.before', element('span.note', 'Before'), valueView(change.before, change.after)),
    element('div.after', element('span.note', 'After'), valueView(change.after, change.before))));

function readView(entry, transaction) {
  const {channel, organisation} = transaction;
  const writer = link(entry.version, () => signal('transaction', {channel, organisation, position: entry.version}));
  return element('li', element('div.row', keyHeading(entry, transaction), element('span.note', entry.version ? ['at version ', writer] : 'did not exist')));
}

function facts({id, position, channel, time, creator, blockHash}) {
  const all = {
    'ID': element('span.data', id),
    'Position': `${position} in ${channel}`,
    'Time': new Date(time).toLocaleString(),
    'Caller': prose(creator),
    'Block hash': element('span.data', blockHash),
  };
  return element('dl', Object.entries(all).map(([name, value]) => [element('dt', name), element('dd', value)]));
}

function transactionView(transaction) {
  const {code, call, explanation, changes, readKeys, exactResult, event} = transaction;
  return [
    element('p', codeView(code), ' ', callView(call)),
    element('p', prose(explanation)),
    facts(transaction),
    section(code === 'VALID' ? 'Changes' : 'Changes that were not applied', entries(changes.map(change => changeView(change, transaction)))),
    section('Reads', entries(readKeys.map(entry => readView(entry, transaction)))),
    section('Arguments', transaction.arguments.map(argument => valueView(argument))),
    exactResult && section('Result', [valueView(exactResult)]),
    event && section(['Event ', prose(event.name)], [valueView(event.exactPayload)]),
  ];
}

on('transaction', query => openDialog('Transaction', async () => transactionView(await read('transaction', {...scope(), ...query}))));
