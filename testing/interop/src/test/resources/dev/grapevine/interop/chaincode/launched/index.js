// KeyValueContract on the official shim for Node.js.
const { Contract } = require('fabric-contract-api');

class KeyValue extends Contract {
    async get(context, key) {
        return String(await context.stub.getState(key));
    }

    async put(context, key, value) {
        const before = await this.get(context, key);
        await context.stub.putState(key, Buffer.from(value));
        return before;
    }
}

module.exports.contracts = [KeyValue];
