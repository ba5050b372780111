// The page's dialogs. The browser closes them on Escape, and returns the focus.
import {$, element, say} from './page.js';
import {visible} from './text.js';

export const failureView = failure => element('p.bad', visible(failure.message));

// Each opening has its own element, so a slow response cannot replace a later one.
export async function openDialog(title, load) {
  const body = element('div', element('p.note', 'Waiting for the network…'));
  $('dialog-title').replaceChildren(element('span', title));
  $('dialog-body').replaceChildren(body);
  if (!$('dialog').open) {
    $('dialog').showModal();
  }
  $('close').focus();
  body.replaceChildren(element('div', await load().catch(failureView)));
}

// Asks before an action destroys work, and returns whether the user agrees. Cancel has the focus.
export function agrees(action, subject, loss) {
  say('question-title', `${action} ${subject}?`);
  say('question-text', loss);
  say('agree', action);
  $('question').returnValue = '';
  $('question').showModal();
  return new Promise(resolve => $('question').onclose = () => resolve($('question').returnValue === 'agreed'));
}
