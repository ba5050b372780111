// The channel, contract, organisation and user that are chosen at the top of the page.
import {recall, remember} from './memory.js';
import {$, offer} from './page.js';
import {signal} from './signals.js';
import {visibleString} from './text.js';

// An application may enrol the name of a declared user, so the option of an enrolled user has this prefix.
const ENROLLED = 'enrolled:';

const chosen = recall('scope', {});
let network = null;

const userLabel = option => option.startsWith(ENROLLED) ? `${visibleString(option.slice(ENROLLED.length))} (enrolled)` : option;

export const scope = () => ({channel: $('channel').value, organisation: $('organisation').value, chaincode: $('chaincode').value});

export function caller() {
  const option = $('user').value;
  const enrolled = option.startsWith(ENROLLED);
  return {...scope(), user: enrolled ? option.slice(ENROLLED.length) : option, enrolled};
}

export function chooseCaller({channel, organisation, chaincode, user, enrolled}) {
  choose({channel, organisation, chaincode, user: enrolled ? ENROLLED + user : user});
}

function choose(change) {
  remember('scope', Object.assign(chosen, change));
  if (network) {
    updateScope(network);
  }
  signal('refresh');
}

export function updateScope(channels) {
  network = channels;
  const names = Object.keys(channels);
  const inUse = names.find(name => Object.keys(channels[name].chaincodes).length > 0);
  const {users, enrolled, chaincodes} = channels[offer('channel', names, {preferred: [chosen.channel, inUse]})];
  offer('chaincode', Object.keys(chaincodes), {preferred: [chosen.chaincode, $('chaincode').value]});
  const organisation = offer('organisation', Object.keys(users), {preferred: [chosen.organisation]});
  const callers = [...users[organisation], ...enrolled[organisation].map(name => ENROLLED + name)];
  offer('user', callers, {preferred: [chosen.user, 'User1'], label: userLabel});
}

for (const id of ['channel', 'chaincode', 'organisation', 'user']) {
  $(id).onchange = () => choose({[id]: $(id).value});
}
