// The page's entry point. It polls the network, and hands what it reads to the parts of the page.
import {read} from './api.js';
import {updateBlocks} from './blocks.js';
import {updateCalls} from './calls.js';
import {updateFunctions} from './functions.js';
import './history.js';
import {$, say} from './page.js';
import {updateProblems} from './problems.js';
import {scope, updateScope} from './scope.js';
import {on} from './signals.js';
import {updateState} from './state.js';
import './transaction.js';
import {updateControls} from './workbench.js';

const POLL_MILLISECONDS = 1000;

let refreshes = 0;

function showHealth(problems, isHeld) {
  const remarks = [isHeld && 'a block is held', problems.length > 0 && `${problems.length} to check`].filter(Boolean);
  say('health', remarks.join(', ') || 'all is well', remarks.length > 0 ? 'warn' : 'good');
}

async function update(channels, status, {problems}) {
  updateScope(channels);
  const {channel, chaincode} = scope();
  const {heights, chaincodes, builds} = channels[channel];
  updateControls(status);
  updateProblems(problems);
  // A contract can be slow to list its functions, and nothing else waits for that.
  updateFunctions({channel, chaincode, build: builds[chaincode]});
  // The ledger's views are read again only when this has changed.
  const revision = JSON.stringify([heights, status.generation, builds[chaincode]]);
  await Promise.all([updateState(chaincodes[chaincode] ?? [], revision), updateBlocks(revision), updateCalls(status)]);
  showHealth(problems, status.held.includes(channel));
}

async function refresh() {
  const thisRefresh = ++refreshes;
  try {
    const responses = await Promise.all([read('network'), read('status'), read('problems')]);
    document.body.classList.remove('stopped');
    if (thisRefresh === refreshes) {
      await update(...responses);
    }
  } catch (failure) {
    say('health', failure.message, 'bad');
    document.body.classList.toggle('stopped', failure.status === 0);
  }
}

async function poll() {
  await refresh();
  setTimeout(poll, POLL_MILLISECONDS);
}

function showView({target}) {
  for (const button of $('views').children) {
    button.ariaPressed = button === target;
    $(button.getAttribute('aria-controls')).hidden = button !== target;
  }
}

[...$('views').children].forEach(button => button.onclick = showView);
on('refresh', refresh);
poll();
