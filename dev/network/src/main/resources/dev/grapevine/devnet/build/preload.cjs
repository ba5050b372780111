// Runs before the shim in each process of a Node.js contract.
'use strict';
const fs = require('fs');
const path = require('path');

// The shim logs a function's error without its stack. This adds the stack of a programming error to that log line, and to nothing else.
for (const type of [TypeError, ReferenceError, RangeError, SyntaxError]) {
  Object.defineProperty(type.prototype, 'toString', {writable: true, configurable: true, value() {
    const caller = String(new Error().stack).split('\n')[2] || '';
    return caller.includes('chaincodefromcontract.js') && this.stack || Error.prototype.toString.call(this);
  }});
}

const root = process.cwd();
const isInside = file => file.startsWith(root + path.sep);
const packageOf = file => /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replace(/\\/g, '/'))?.[1];

function read(file) {
  try {
    return JSON.parse(fs.readFileSync(path.join(root, file), 'utf8').trim());
  } catch (absent) {
    return {};
  }
}

// The shim has loaded the contract by then. A peer gets the contract's directory, and installs no devDependencies.
setImmediate(() => {
  const manifest = read('package.json');
  const installed = read('node_modules/.package-lock.json').packages || {};
  const objection = file => {
    const name = packageOf(file);
    if (!name) return !isInside(file) && `${file}, which is not in the package`;
    const entry = installed[`node_modules/${name}`];
    const omitted = entry ? entry.dev : manifest.devDependencies?.[name] || !isInside(file);
    return omitted && !manifest.dependencies?.[name] && `${name}, which a peer does not install; add it to dependencies`;
  };
  const own = Object.values(require.cache).filter(each => each !== module && isInside(each.filename || '') && !packageOf(each.filename));
  for (const text of new Set(own.flatMap(each => each.children).map(child => objection(child.filename || '')).filter(Boolean))) {
    console.error(`warning: the contract loads ${text}`);
  }
});
