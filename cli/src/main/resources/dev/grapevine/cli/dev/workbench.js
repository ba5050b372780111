// The controls that change the network.
import {$, offer, send} from './page.js';

function lines(id) {
  return $(id).value === '' ? [] : $(id).value.replace(/\n$/, '').split('\n');
}

function transientData() {
  return Object.fromEntries(lines('transient').filter(line => line).map(line => {
    const equals = line.indexOf('=');
    if (equals < 1) {
      throw new Error('Each line of the transient data must be KEY=VALUE.');
    }
    return [line.slice(0, equals), line.slice(equals + 1)];
  }));
}

function call() {
  return {
    channel: $('channel').value,
    organisation: $('organisation').value,
    user: $('user').value,
    chaincode: $('chaincode').value,
    function: $('function').value.trim(),
    arguments: lines('arguments'),
    transient: transientData(),
    endorsers: $('endorsers').value.split(/[\s,]+/).filter(id => id),
    init: $('init').checked,
  };
}

async function submit() {
  const {block, result} = await send('submit', call());
  return (block === undefined ? 'The transaction waits in the held block.' : `Block ${block} has the transaction.`)
    + (result && '\n' + result);
}

async function change(route, body) {
  return (await send(route, body)).message;
}

// Runs a button's action, and shows its outcome or its failure in an element.
function act(button, outcome, action, afterwards) {
  $(button).onclick = async () => {
    $(outcome).className = '';
    $(outcome).textContent = 'Waiting for the network…';
    try {
      $(outcome).textContent = await action();
    } catch (failure) {
      $(outcome).className = 'invalid';
      $(outcome).textContent = failure.message;
    }
    afterwards();
  };
}

export function connectControls(refresh) {
  act('evaluate', 'result', async () => (await send('evaluate', call())).result || 'The result is empty.', refresh);
  act('submit', 'result', submit, refresh);
  for (const route of ['hold', 'release']) {
    act(route, 'outcome', () => change(route, {channel: $('channel').value}), refresh);
  }
  act('save', 'outcome', () => change('save', {name: $('name').value.trim() || undefined}), refresh);
  for (const route of ['restore', 'delete']) {
    act(route, 'outcome', () => change(route, {name: $('saved').value}), refresh);
  }
}

export function updateControls({saved, held}, channel, users) {
  offer('user', users, 'User1');
  offer('saved', saved);
  $('saved').disabled = $('restore').disabled = $('delete').disabled = saved.length === 0;
  $('hold').hidden = held.includes(channel);
  $('release').hidden = !held.includes(channel);
}
