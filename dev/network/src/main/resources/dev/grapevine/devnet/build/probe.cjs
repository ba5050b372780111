// Node.js loads this before the contract in a probe, which only repeats simulations. No endorser loads it.
'use strict';
const Module = require('module');

const LONGEST_LIST = 64 << 10;

function setClockBack(millis) {
  const realNow = Date.now;
  const now = () => realNow() - millis;
  Date.now = now;
  global.Date = new Proxy(Date, {
    apply: RealDate => new RealDate(now()).toString(),
    construct: (RealDate, parts, type) => Reflect.construct(RealDate, parts.length ? parts : [now()], type),
  });
  Date.prototype.constructor = Date;
}

// Lists the replaced events in the transaction ID of a stub's event, as the class LostEvents expects.
function listReplacedEvents(stubs) {
  const setEvent = stubs.setEvent;
  stubs.setEvent = function (...parts) {
    const earlier = this.chaincodeEvent;
    setEvent.apply(this, parts);
    // The events of older shims are plain objects.
    if (earlier && earlier.serializeBinary) {
      const list = earlier.getTxId();
      earlier.setTxId('');
      const entry = Buffer.from(earlier.serializeBinary()).toString('base64');
      this.chaincodeEvent.setTxId(list.length > LONGEST_LIST ? list : `${list} ${entry}`);
    }
  };
}

setClockBack(LAG_MILLIS);

const compile = Module.prototype._compile;
Module.prototype._compile = function (source, file, ...rest) {
  const result = compile.call(this, source, file, ...rest);
  if (/fabric-shim[\\/]lib[\\/]stub\.js$/.test(file)) {
    listReplacedEvents(this.exports.prototype);
  }
  return result;
};
