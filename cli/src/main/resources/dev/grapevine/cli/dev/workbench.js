// The controls that hold a block, and save and restore the ledgers.
import {read, send} from './api.js';
import {agrees} from './dialog.js';
import {$, offer, say} from './page.js';
import {scope} from './scope.js';
import {signal} from './signals.js';

let shown = {saved: [], held: []};
let busy = false;

// The outcome of a change stays only while the status does, because a command or a restart can make it untrue.
export function updateControls(status) {
  if (!busy && JSON.stringify(status) !== JSON.stringify(shown)) {
    say('outcome', '');
  }
  shown = status;
  offer('saved', status.saved);
  const {channel} = scope();
  const isHeld = status.held.includes(channel);
  say('hold', isHeld ? 'Release the held block' : 'Hold the next block', isHeld ? 'primary' : '');
  $('hold').onclick = () => change(isHeld ? 'release' : 'hold', {channel});
  $('saved').disabled = $('restore').disabled = $('delete').disabled = status.saved.length === 0;
}

const currentStatus = () => read('status').catch(() => shown);

// Only one change runs at a time, so that an impatient click does not queue another.
async function change(route, body, confirmed = () => true) {
  if (busy) {
    return;
  }
  $('controls').ariaBusy = busy = true;
  if (await confirmed()) {
    say('outcome', 'Waiting for the network…', 'note');
    try {
      const {message, ...status} = await send(route, body);
      updateControls(status);
      offer('saved', status.saved, {preferred: [body.name, $('saved').value]});
      say('outcome', message, 'note');
    } catch (failure) {
      // A failed restore changes the status too, which must not clear its error.
      updateControls(await currentStatus());
      say('outcome', failure.message, 'bad');
    }
  }
  $('controls').ariaBusy = busy = false;
  signal('refresh');
}

$('saving').onsubmit = event => {
  event.preventDefault();
  const name = $('name').value.trim() || $('name').placeholder;
  change('save', {name}, async () => !(await currentStatus()).saved.includes(name)
    || agrees('Replace', `the saved state "${name}"`, 'The current ledgers take its place, and you cannot return to it.'));
};
$('restore').onclick = () => {
  const name = $('saved').value;
  change('restore', {name}, () => agrees('Restore', `the saved state "${name}"`, 'All channels lose the transactions that you have not saved.'));
};
$('delete').onclick = () => {
  const name = $('saved').value;
  change('delete', {name}, () => agrees('Delete', `the saved state "${name}"`, 'You cannot return to it afterwards. The current ledgers stay as they are.'));
};
