// Sends requests to the network. A failure is an Error with the response's status, which is 0 if no response has come.

const failureOf = (message, status) => Object.assign(new Error(message), {status});

async function request(url, options) {
  const response = await fetch(url, options).catch(() => Promise.reject(failureOf('The network is not running.', 0)));
  const body = await response.json();
  if (!response.ok) {
    throw failureOf(body.error, response.status);
  }
  return body;
}

export const read = (route, query) => request(route + '?' + new URLSearchParams(query));

export const send = (route, body = {}) =>
  request(route, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});

// Returns a function that loads and shows a view whenever its query has changed. The response to an outdated query is dropped.
export function follower(load, show) {
  let latest = null;
  return async query => {
    const mine = {query: JSON.stringify(query)};
    if (mine.query === latest?.query) {
      return;
    }
    latest = mine;
    try {
      const response = await load(query);
      if (latest === mine) {
        show(response, query);
      }
    } catch (failure) {
      if (latest === mine) {
        latest = null;
        throw failure;
      }
    }
  };
}
