// The findings of the checks, and the failed proposals, which have a time.
import {send} from './api.js';
import {$, element, link, list} from './page.js';
import {signal} from './signals.js';
import {callView, prose, timeView, visible} from './text.js';

const problemView = ({kind, call, cause, time, transaction}) => element('li',
  element('div.row',
    element(`span.verdict.${time ? 'bad' : 'warn'}`, kind),
    element('span.wide', callView(call)),
    time && timeView(time),
    transaction && link('Show the transaction', () => signal('transaction', {id: transaction}))),
  element('div', kind === 'FAILED' ? visible(cause) : prose(cause)));

export function updateProblems(problems) {
  $('problems-card').hidden = problems.length === 0;
  list('problems', problems, problemView);
}

$('clear').onclick = () => send('clear').finally(() => signal('refresh'));
