// Makes the calls, and lists the recent ones. A call is {number, route, caller, draft, outcome}.
import {read, send} from './api.js';
import {openDialog} from './dialog.js';
import {encoded, isConfirmation} from './field.js';
import {currentDraft, loadDraft, requestOf, usualRoute} from './form.js';
import {recall, remember} from './memory.js';
import {outcomeView, verdictView} from './outcome.js';
import {$, element, link, list} from './page.js';
import {caller, chooseCaller} from './scope.js';
import {signal} from './signals.js';
import {keyView, visible} from './text.js';
import {valueView} from './value.js';

const KEPT_CALLS = 20;
const ARGUMENT_LENGTH = 40;
const REMEMBERED_RESULT_LENGTH = 1_000_000;

const calls = recall('calls', []);

// Only the latest call keeps its result, which may be large.
let result = recall('result');

function keepResult(latest) {
  result = latest;
  const fits = JSON.stringify(latest).length <= REMEMBERED_RESULT_LENGTH;
  remember('result', fits ? latest : {absent: 'The result was too large to keep over a reload of the page.'});
}

const bodyOf = call => ({...call.caller, ...requestOf(call.draft)});

const isSame = (one, other) => ['route', 'caller', 'draft'].every(part => JSON.stringify(one[part]) === JSON.stringify(other[part]));

async function run(template) {
  // An impatient click must not commit a second transaction.
  if (template.route === 'submit' && calls.some(call => call.outcome.code === 'SENT' && isSame(call, template))) {
    return;
  }
  const call = {...template, number: (calls[0]?.number ?? 0) + 1, outcome: {code: 'SENT'}};
  calls.unshift(call);
  calls.splice(KEPT_CALLS);
  keepResult(null);
  $('result').hidden = false;
  show();
  try {
    const {exactResult, transaction, block, code = 'WAITING'} = await send(call.route, bodyOf(call));
    call.outcome = transaction ? {code, transaction, block} : {code: 'EVALUATED'};
    if (call === calls[0]) {
      keepResult(exactResult);
    }
  } catch (failure) {
    call.outcome = {code: failure.status === 0 ? 'UNKNOWN' : 'FAILED', error: failure.message};
  }
  show();
  signal('refresh');
}

async function outcomeIn({generation, held}, {outcome, caller: {channel, organisation}}) {
  const {transaction} = outcome;
  try {
    const {code, explanation, position} = await read('transaction', {id: transaction, organisation});
    return {code, transaction, block: parseInt(position), explanation: explanation || undefined, generation};
  } catch (failure) {
    if (failure.status !== 404) {
      throw failure;
    } else if (outcome.block || outcome.code === 'UNDONE') {
      return {code: 'UNDONE', transaction, generation};
    }
    const waits = outcome.code === 'WAITING' && held.includes(channel) && (outcome.generation ?? generation) === generation;
    return {code: waits ? 'WAITING' : 'UNCOMMITTED', transaction, generation};
  }
}

// A transaction is looked for until it has a block, and again in each generation of the ledgers, which a restore or a restart begins.
const isOpen = ({transaction, code, generation}, status) =>
  transaction && (generation !== status.generation || code === 'WAITING' || code === 'UNCOMMITTED');

export async function updateCalls(status) {
  for (const call of calls.filter(each => isOpen(each.outcome, status))) {
    const earlier = call.outcome;
    const found = await outcomeIn(status, call);
    // Another refresh may have been faster.
    if (call.outcome === earlier) {
      call.outcome = found;
      show();
    }
  }
}

function edit(call) {
  chooseCaller(call.caller);
  loadDraft(call.draft);
  $('function').focus();
}

const showCommand = call => openDialog('The call as a command', async () => [
  element('p.note', 'This command makes the same call as the same user, in a POSIX shell.'),
  valueView((await send('commands', bodyOf(call)))[call.route]),
]);

function argumentView(entry, i) {
  const value = encoded(entry);
  const text = (value.hex ?? value).replace(/\n\s*/g, ' ');
  return [i > 0 && ', ', keyView(text.length > ARGUMENT_LENGTH ? text.slice(0, ARGUMENT_LENGTH) + '…' : text || '""')];
}

const recentView = call => element('li',
  element('div.row',
    element('span.data.wide', visible(call.draft.function), '(', call.draft.arguments.map(argumentView), ')'),
    verdictView(call.outcome)),
  element('div.row.tools',
    element('span.wide', visible(`${call.caller.user} of ${call.caller.organisation}, on ${call.caller.chaincode} in ${call.caller.channel}`)),
    link('Repeat', () => run(call)), link('Edit', () => edit(call)), link('Command', () => showCommand(call))));

function show() {
  remember('calls', calls);
  $('recent-card').hidden = calls.length === 0;
  list('recent', calls.map(call => ({...call, outcome: {code: call.outcome.code}})), recentView);
  list('result', calls.slice(0, 1).map(({number, outcome: {generation, ...outcome}}) => ({number, ...outcome})), outcome => outcomeView(outcome, result));
}

const runForm = route => run({route, caller: caller(), draft: currentDraft()});

$('evaluate').onclick = () => runForm('evaluate');
$('submit').onclick = () => runForm('submit');
$('call').onkeydown = event => {
  if (isConfirmation(event)) {
    event.preventDefault();
    // Enter on a function's name leads to its first argument, if it has one.
    const next = event.target.matches('#function, [type=radio]') && !event.ctrlKey && !event.metaKey && $('arguments').querySelector('textarea');
    next ? next.focus() : runForm(usualRoute());
  }
};
// A result below another function's form would be taken for that function's.
for (const id of ['functions', 'chaincode']) {
  $(id).addEventListener('change', () => $('result').hidden = true);
}
$('result').hidden = calls[0]?.draft.function !== currentDraft().function;
calls.filter(call => call.outcome.code === 'SENT').forEach(call => call.outcome = {code: 'UNKNOWN', error: 'The page was reloaded.'});
show();
