// A chaincode with public and private values, for ../kubernetes/load.js. Each write emits an event.
package main

import (
	"errors"
	"log"

	"github.com/hyperledger/fabric-chaincode-go/v2/shim"
	"github.com/hyperledger/fabric-protos-go-apiv2/peer"
)

type contract struct{}

func (contract) Init(shim.ChaincodeStubInterface) *peer.Response { return shim.Success(nil) }

func (contract) Invoke(stub shim.ChaincodeStubInterface) *peer.Response {
	function, arguments := stub.GetFunctionAndParameters()
	result, err := call(stub, function, arguments[0])
	if err != nil {
		return shim.Error(err.Error())
	}
	return shim.Success(result)
}

func call(stub shim.ChaincodeStubInterface, function, key string) ([]byte, error) {
	switch function {
	case "put":
		return nil, errors.Join(stub.PutState(key, []byte(key)), stub.SetEvent(key, nil))
	case "putPrivate":
		transient, err := stub.GetTransient()
		return nil, errors.Join(err, stub.PutPrivateData("secrets", key, transient["value"]), stub.SetEvent(key, nil))
	case "getPrivate":
		return stub.GetPrivateData("secrets", key)
	default:
		return stub.GetState(key)
	}
}

func main() { log.Fatal(shim.Start(contract{})) }
