package dev.grapevine.services.deliver;

import com.google.protobuf.Message;
import dev.grapevine.crypto.TransactionHeader;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekContentType;

/**
 * The part of a block that a Deliver client wants. Fabric v3's fetchers ask for headers and signatures only where they merely watch that a
 * block is not withheld from them; configurations come whole even then, since the next signatures are judged by them.
 */
record BlockView<R extends Message>(DeliverService.Responses<R> responses, SeekContentType wanted)
        implements SharedResponses.View<R> {
    @Override
    public R of(Block block) {
        return responses.block(
                wanted == SeekContentType.HEADER_WITH_SIG && !TransactionHeader.isConfiguration(block)
                        ? block.toBuilder().clearData().build()
                        : block);
    }

    @Override
    public List<R> messages(R response) {
        return List.of(response);
    }

    @Override
    public R encode(R response) {
        return responses.encode(response);
    }
}
