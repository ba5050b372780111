package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Packs the address of a chaincode service, so that equal input gives an equal file and with it the same package id. */
public final class ServicePackage {
    private ServicePackage() {}

    /**
     * A package as {@code peer lifecycle chaincode install} takes it.
     *
     * @param connection the text of {@code connection.json}
     */
    public static ByteString of(String label, String connection) {
        return of(label, connection, new TreeMap<>());
    }

    /** The same with index definitions, by their paths below {@code META-INF}. */
    public static ByteString of(String label, String connection, SortedMap<String, ByteString> indexes) {
        String metadata = Json.line(Json.object().put("type", "ccaas").put("label", label));
        try {
            return PackageFile.of(metadata, Map.of("connection.json", ByteString.copyFromUtf8(connection)), indexes);
        } catch (IllegalArgumentException e) {
            throw new WrongUsage(Printable.reason(e), e);
        }
    }
}
