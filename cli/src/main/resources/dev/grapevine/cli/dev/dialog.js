// The page's only dialog. The browser closes it on Escape, and returns the focus.
import {$, element} from './page.js';
import {prose} from './text.js';

export const failureView = failure => element('p.bad', prose(failure.message));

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
