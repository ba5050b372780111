// Lets the parts of the page call each other without importing each other.
// 'refresh' reads the network again, 'functions' announces a new list, and 'transaction' and 'history' open a dialog for a query.

const handlers = new Map();

export const on = (name, handler) => handlers.set(name, handler);

export const signal = (name, query) => handlers.get(name)(query);
