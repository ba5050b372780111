// KeyValueContract on the official shim for Go.
package main

import (
	"log"

	"github.com/hyperledger/fabric-chaincode-go/v2/shim"
	"github.com/hyperledger/fabric-protos-go-apiv2/peer"
)

type keyValue struct{}

func (keyValue) Init(shim.ChaincodeStubInterface) *peer.Response {
	return shim.Success(nil)
}

func (keyValue) Invoke(stub shim.ChaincodeStubInterface) *peer.Response {
	function, arguments := stub.GetFunctionAndParameters()
	value, err := stub.GetState(arguments[0])
	if err == nil && function == "put" {
		err = stub.PutState(arguments[0], []byte(arguments[1]))
	}
	if err != nil {
		return shim.Error(err.Error())
	}
	return shim.Success(value)
}

func main() {
	log.Fatal(shim.Start(keyValue{}))
}
