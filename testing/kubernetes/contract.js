// A chaincode service with public and private values. Each write emits an event.
//   CHAINCODE_ID=… CHAINCODE_SERVER_ADDRESS=… node contract.js
const shim = require('fabric-shim');

const functions = {
  put: (stub, key) => stub.putState(key, Buffer.from(key)),
  putPrivate: (stub, key) => stub.putPrivateData('secrets', key, Buffer.from(stub.getTransient().get('value'))),
  purge: (stub, key) => stub.purgePrivateData('secrets', key),
  get: (stub, key) => stub.getState(key),
  getPrivate: (stub, key) => stub.getPrivateData('secrets', key),
};

async function invoke(stub) {
  const {fcn, params: [key]} = stub.getFunctionAndParameters();
  try {
    const result = await functions[fcn](stub, key);
    if (fcn.startsWith('put')) stub.setEvent(key, Buffer.alloc(0));
    return shim.success(result);
  } catch (error) {
    return shim.error(error.message);
  }
}

const {CHAINCODE_ID: ccid, CHAINCODE_SERVER_ADDRESS: address} = process.env;
shim.server({Init: async () => shim.success(), Invoke: invoke}, {ccid, address}).start();
