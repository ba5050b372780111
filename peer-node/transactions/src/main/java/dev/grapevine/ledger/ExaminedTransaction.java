package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.endorsement.Signer;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.reason.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The findings about a transaction that need no state.
 *
 * @param id under which it is indexed; possibly empty
 * @param fault what is wrong with form or creator, or null
 * @param configuration the serialised common.ConfigEnvelope of a configuration without a fault
 * @param invocation of a chaincode, in a transaction of such without a fault
 * @param endorsers those whose endorsements are good, in their order
 * @param dependsOnRelease whether another release of Fabric may read its creator or an endorser differently
 */
record ExaminedTransaction(
        ByteString id,
        @Nullable Reason fault,
        @Nullable ByteString configuration,
        @Nullable Invocation invocation,
        List<Signer> endorsers,
        boolean dependsOnRelease) {}
