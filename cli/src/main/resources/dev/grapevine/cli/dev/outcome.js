// Shows how a call has ended. Its code is one of those below, or the validation code of its transaction.
import {element, link} from './page.js';
import {signal} from './signals.js';
import {codeView, prose, visible} from './text.js';
import {valueView} from './value.js';

const OUTSIDE_BLOCKS = {
  SENT: {colour: 'soft', sentence: 'Waiting for the network…'},
  EVALUATED: {colour: 'good', sentence: 'Nothing was written to the ledger.'},
  FAILED: {colour: 'bad', sentence: ''},
  WAITING: {colour: 'warn', sentence: 'The transaction waits in the held block.'},
  UNCOMMITTED: {colour: 'soft', sentence: 'No block has the transaction.'},
  UNDONE: {colour: 'warn', sentence: 'A restore or a reset has removed the transaction from the ledger.'},
  UNKNOWN: {colour: 'warn', sentence: 'No response has come.'},
};

export const verdictView = ({code}) => code in OUTSIDE_BLOCKS ? element(`span.verdict.${OUTSIDE_BLOCKS[code].colour}`, code) : codeView(code);

export function outcomeView({code, transaction, block, explanation, error}, result) {
  const sentence = OUTSIDE_BLOCKS[code]?.sentence
    ?? [`Block ${block} has `, link('the transaction', () => signal('transaction', {id: transaction})), '.'];
  return element('div',
    element('p', verdictView({code}), ' ', sentence),
    explanation && element('p', prose(explanation)),
    error && element('p', visible(error)),
    (result || result === '' && !transaction) && valueView(result));
}
