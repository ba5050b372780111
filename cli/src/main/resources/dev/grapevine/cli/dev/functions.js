// Lists the functions of the chosen contract. They are radio buttons, so the arrow keys move between them.
import {follower, send} from './api.js';
import {$, element, list, say} from './page.js';
import {signal} from './signals.js';
import {visible} from './text.js';

const ASKING = {asking: true, note: 'Asking the contract for its functions…'};

let known = [];

// A name without its contract is enough if only one contract has it.
export function describe(name) {
  const namesakes = known.filter(each => each.name === name);
  return known.find(each => each.function === name) ?? (namesakes.length === 1 ? namesakes[0] : undefined);
}

// A bare name marks nothing, because a click on the function must still be able to add its contract.
export function markFunction(name) {
  $('functions').querySelectorAll('input').forEach(radio => radio.checked = radio.value === name);
}

function choice(described) {
  const radio = Object.assign(element('input'), {type: 'radio', name: 'listed', value: described.function});
  return element('label.function', radio, visible(described.name));
}

function show({functions = [], asking, refusal, note = 'This chaincode has no metadata, so type the name of a function.'}) {
  known = functions;
  const contracts = [...new Set(functions.map(each => each.contract))];
  list('functions', contracts.map(name => functions.filter(each => each.contract === name)),
    members => element('fieldset', element('legend', visible(members[0].contract)), members.map(choice)));
  say('functions-note', functions.length > 0 ? '' : note + (refusal ? ` It has answered: ${refusal}` : ''));
  $('ask-again').hidden = asking || functions.length > 0;
  signal('functions');
}

let listedChaincode = null;

// The old list stays while a reloaded contract is asked, so the form does not change under the user's hands.
async function load({channel, chaincode}) {
  if (chaincode !== listedChaincode) {
    listedChaincode = chaincode;
    show(ASKING);
  }
  if (!chaincode) {
    return {note: 'This channel has no contract.'};
  }
  return send('functions', {channel, chaincode}).catch(failure => ({note: `The functions cannot be listed: ${failure.message}`}));
}

const follow = follower(load, show);
let attempt = 0;

export const updateFunctions = query => follow({...query, attempt});

// A chaincode that runs as a service may start, or be initialised, after the page has asked it.
$('ask-again').onclick = () => {
  attempt++;
  show(ASKING);
  $('function').focus();
  signal('refresh');
};
