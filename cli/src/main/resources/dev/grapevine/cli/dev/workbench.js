// The controls that hold a block, and save and restore the ledgers.
import {send} from './api.js';
import {$, offer, say} from './page.js';
import {signal} from './signals.js';

async function change(route, body) {
  say('outcome', 'Waiting for the network…', 'note');
  try {
    say('outcome', (await send(route, body)).message, 'note');
  } catch (failure) {
    say('outcome', failure.message, 'bad');
  }
  signal('refresh');
}

export function updateControls({saved, held}, channel) {
  offer('saved', saved);
  $('saved').disabled = $('restore').disabled = $('delete').disabled = saved.length === 0;
  const isHeld = held.includes(channel);
  say('hold', isHeld ? 'Release the held block' : 'Hold the next block', isHeld ? 'primary' : '');
  $('hold').onclick = () => change(isHeld ? 'release' : 'hold', {channel});
}

$('saving').onsubmit = event => {
  event.preventDefault();
  change('save', {name: $('name').value.trim() || undefined});
};
for (const route of ['restore', 'delete']) {
  $(route).onclick = () => change(route, {name: $('saved').value});
}
