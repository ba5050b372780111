// Shows how a call has ended. Its code is one of those below, or the validation code of its transaction.
import {element, link} from './page.js';
import {signal} from './signals.js';
import {codeView, prose} from './text.js';
import {valueView} from './value.js';

const OUTSIDE_BLOCKS = {
  SENT: {colour: 'soft', sentence: 'Waiting for the network…'},
  EVALUATED: {colour: 'good', sentence: 'Nothing was written to the ledger.'},
  FAILED: {colour: 'bad', sentence: ''},
  WAITING: {colour: 'warn', sentence: 'The transaction waits in the held block.'},
  UNCOMMITTED: {colour: 'soft', sentence: 'No block has the transaction.'},
  UNKNOWN: {colour: 'soft', sentence: 'The page was reloaded before the response came.'},
};

export const verdictView = ({code}) => code in OUTSIDE_BLOCKS ? element(`span.verdict.${OUTSIDE_BLOCKS[code].colour}`, code) : codeView(code);

export function outcomeView({code, transaction, block, explanation}, result) {
  const sentence = OUTSIDE_BLOCKS[code]?.sentence
    ?? [`Block ${block} has `, link('the transaction', () => signal('transaction', {id: transaction})), '.'];
  return element('div',
    element('p', verdictView({code}), ' ', sentence),
    explanation && element('p', prose(explanation)),
    (result || result === '' && !transaction) && valueView(result));
}
