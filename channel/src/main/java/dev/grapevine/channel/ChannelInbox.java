package dev.grapevine.channel;

import dev.grapevine.channel.spread.BlockSpread;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.pull.PullEngine;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Extension;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;

/**
 * Dispatches the messages of one channel, and checks that the sender may send each kind.
 *
 * @param state takes the state transfer messages of the channel's readers
 * @param privateData takes the private data messages of the channel's readers
 */
record ChannelInbox(
        NodePorts ports,
        ChannelView view,
        StateInfoPublisher own,
        StateInfoExchange stateInfo,
        BlockIntake blocks,
        PullEngine blockPull,
        LeadershipInbox leadership,
        SupplyRoles roles,
        ChannelGate gate,
        BlockSpread spread,
        Consumer<ReceivedMessage> state,
        Consumer<ReceivedMessage> privateData) {
    /** Handles a message or an extension that names this channel. */
    void handle(ReceivedMessage received) {
        received.message()
                .extension()
                .ifPresentOrElse(extension -> handle(received, extension), () -> handleMessage(received));
    }

    private void handleMessage(ReceivedMessage received) {
        ContentCase type = received.message().type();
        if (own.hasLeft() && type != ContentCase.STATE_INFO_PULL_REQ) {
            ports.drop("left-channel");
            return;
        }
        switch (type) {
            case STATE_REQUEST, STATE_RESPONSE -> toState(received);
            case PRIVATEREQ, PRIVATERES, PRIVATE_DATA -> gate.pass(received, privateData);
            default -> {
                if (isFromMember(received)) {
                    handleMember(received);
                }
            }
        }
    }

    private void handle(ReceivedMessage received, Extension extension) {
        if (own.hasLeft()) {
            ports.drop("left-channel");
        } else if (extension.hasStateInfoDigest()) {
            if (isFromMember(received)) {
                stateInfo.answer(extension.getStateInfoDigest(), received);
            }
        } else if (!view.isSpreading()) {
            ports.drop("spread-disabled");
        } else if (mayTakeBlocks(received)) {
            PkiId sender = received.sender().pkiId();
            switch (extension.getContentCase()) {
                case BLOCK_DIGESTS -> spread.announced(extension.getBlockDigests(), sender);
                case BLOCK_REQUEST -> spread.requested(extension.getBlockRequest(), sender);

                case ROLE_WITHDRAWAL -> roles.take(extension.getRoleWithdrawal(), sender);
                default -> ports.drop("unknown-extension");
            }
        }
    }

    /** Whether it comes from an organisation of the channel; if not, its sender is to blame. */
    private boolean isFromMember(ReceivedMessage received) {
        boolean member = view.hasOrganisation(received.sender().mspId());
        if (!member) {
            ports.reject(received.sender(), "not-of-the-channel", "its organisation is not in the named channel");
        }
        return member;
    }

    private void toState(ReceivedMessage received) {
        gate.pass(received, state);
    }

    private boolean mayTakeBlocks(ReceivedMessage received) {
        PkiId sender = received.sender().pkiId();
        if (!ports.isOwnOrganisation(sender)) {
            ports.reject(received.sender(), "foreign-block-pull", "blocks are pulled within an organisation only");
            return false;
        }
        if (!view.isEligible(sender)) {
            ports.drop("pull-of-ineligible-peer");
            return false;
        }
        return true;
    }

    private void handleMember(ReceivedMessage received) {
        SignedGossipMessage message = received.message();
        switch (message.type()) {
            case STATE_INFO -> stateInfo.take(received);
            case STATE_INFO_PULL_REQ -> stateInfo.answer(received);
            case STATE_SNAPSHOT -> stateInfo.takeSnapshot(received);
            case DATA_MSG -> blocks.take(message, received.sender(), true, received.hold());
            case HELLO, DATA_DIG, DATA_REQ, DATA_UPDATE -> {
                if (mayTakeBlocks(received)) {
                    blockPull.handle(received);
                }
            }
            case LEADERSHIP_MSG -> leadership.take(received);
            default -> ports.drop("unexpected-type");
        }
    }
}
