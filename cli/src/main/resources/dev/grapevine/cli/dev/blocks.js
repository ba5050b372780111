// The transactions and events of a page of blocks, and the search for a transaction or a block.
import {follower, read} from './api.js';
import {openDialog} from './dialog.js';
import {$, element, link, list} from './page.js';
import {pager} from './pager.js';
import {scope} from './scope.js';
import {signal} from './signals.js';
import {callView, codeView, prose, timeView} from './text.js';
import {valueView} from './value.js';

const pages = pager('block-pages');

const transactionRow = ({position, code, call, explanation, time, creator}) => element('li',
  element('div.row', element('span.wide', link(callView(call), () => signal('transaction', {position}))), codeView(code)),
  element('div.note', `${position}, `, timeView(time), creator && [', ', prose(creator)]),
  element('p', prose(explanation)));

const eventRow = ({position, event}) => element('li.pair',
  element('div',
    element('span.data', prose(event.name)),
    element('div.note', prose(event.chaincode), ' at ', link(position, () => signal('transaction', {position})))),
  element('div', valueView(event.exactPayload)));

function show({blocks}) {
  const transactions = blocks.flatMap(block => block.transactions.toReversed());
  list('blocks', transactions, transactionRow);
  list('events', transactions.filter(each => each.event), eventRow);
  pages.shown(blocks.at(-1)?.number);
}

const follow = follower(query => read('blocks', query), show);

export const updateBlocks = revision => follow({...scope(), before: pages.start(), revision});

async function blockView(number) {
  const {blocks: [block]} = await read('blocks', {...scope(), before: number + 1});
  if (block.number !== number) {
    throw new Error(`The newest block of this channel is ${block.number}.`);
  }
  return [element('p.note', 'hash ', element('span.data', block.hash)), element('ul.entries', block.transactions.map(transactionRow))];
}

$('find').onsubmit = event => {
  event.preventDefault();
  const wanted = $('wanted').value.trim().toLowerCase();
  if (/^\d{1,15}$/.test(wanted)) {
    openDialog(`Block ${wanted}`, () => blockView(Number(wanted)));
  } else if (/^[0-9a-f]{1,15}$/.test(wanted)) {
    openDialog('Transaction', () => Promise.reject(new Error('Give at least the first 16 characters of the ID.')));
  } else {
    signal('transaction', /^\d{1,15}:\d{1,15}$/.test(wanted) ? {position: wanted} : {id: wanted});
  }
};
$('channel').addEventListener('change', pages.reset);
