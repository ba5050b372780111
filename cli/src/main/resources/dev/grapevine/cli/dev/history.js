// The dialog with the values that a public key has had.
import {read} from './api.js';
import {failureView, openDialog} from './dialog.js';
import {element, link} from './page.js';
import {on, signal} from './signals.js';
import {callView, keyView, timeView} from './text.js';
import {valueView} from './value.js';

const changeView = ({channel, organisation}, {version, time, call, exactValue}, earlier) => element('li.pair.after',
  element('div',
    link(callView(call), () => signal('transaction', {channel, organisation, position: version})),
    element('div.note', `version ${version}, `, timeView(time))),
  element('div', valueView(exactValue, earlier?.exactValue)));

async function page(query) {
  const {changes, next} = await read('history', query);
  const older = link('Show older changes', async () => {
    const more = await page({...query, olderThan: next}).catch(failureView);
    older.replaceWith(more);
    more.querySelector('button')?.focus();
  });
  return element('div',
    element('ul.entries', changes.map((change, i) => changeView(query, change, changes[i + 1]))),
    changes.length === 0 && element('p.note', 'No valid transaction has written this key.'),
    next && older);
}

on('history', query => openDialog(['History of ', keyView(query.key)], () => page(query)));
