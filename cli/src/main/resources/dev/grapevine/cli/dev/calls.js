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

const calls = recall('calls', []);

// Only the latest call keeps its result, which may be large.
let result;

const bodyOf = call => ({...call.caller, ...requestOf(call.draft)});

async function run(template) {
  const call = {...template, number: (calls[0]?.number ?? 0) + 1, outcome: {code: 'SENT'}};
  calls.unshift(call);
  calls.splice(KEPT_CALLS);
  result = undefined;
  $('result').hidden = false;
  show();
  try {
    const {exactResult, transaction, block} = await send(call.route, bodyOf(call));
    call.outcome = transaction ? {code: block === undefined ? 'WAITING' : 'VALID', transaction, block} : {code: 'EVALUATED'};
    result = call === calls[0] ? exactResult : result;
  } catch (failure) {
    call.outcome = {code: 'FAILED', explanation: failure.message};
  }
  show();
  signal('refresh');
}

// Looks for the transactions that were submitted to a held block.
export async function updateCalls(heldChannels) {
  for (const {outcome, caller: {channel}} of calls.filter(call => call.outcome.transaction && !call.outcome.block)) {
    const found = await read('transaction', {id: outcome.transaction}).catch(() => null);
    if (found) {
      Object.assign(outcome, {code: found.code, explanation: found.explanation, block: parseInt(found.position)});
    } else if (!outcome.block) {
      outcome.code = heldChannels.includes(channel) ? 'WAITING' : 'UNCOMMITTED';
    }
    show();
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
  list('recent', calls, recentView);
  list('result', calls.slice(0, 1).map(({number, outcome}) => ({number, ...outcome})), outcome => outcomeView(outcome, result));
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
calls.filter(call => call.outcome.code === 'SENT').forEach(call => call.outcome.code = 'UNKNOWN');
show();
