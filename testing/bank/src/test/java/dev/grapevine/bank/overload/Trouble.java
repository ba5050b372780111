package dev.grapevine.bank.overload;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.ChaincodeService;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.BlockSource;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Concurrently;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A party around the peer that hangs, is slow or sends too much, for as long as the load lasts. */
enum Trouble {
    HANGING_ORGANISATION {
        @Override
        void around(Round round, Runnable load) throws IOException, InterruptedException {
            boolean unused = round.network().peers().get(1).frozen(() -> {
                load.run();
                return true;
            });
        }
    },
    HANGING_ORDERER {
        @Override
        void around(Round round, Runnable load) {
            round.network().orderer().frozen(load);
        }
    },
    /** More calls wait at the gate than the shim has threads. A restart ends the hang, because no peer can shorten a chaincode's own backlog. */
    HANGING_CHAINCODE {
        @Override
        void around(Round round, Runnable load) throws IOException {
            ChaincodeService chaincode = round.peer().chaincode(BankContract.BANK);
            try (Gate gate = new Gate()) {
                for (int thread = 0; thread < 10; thread++) {
                    var unused = round.peer().client().propose(Call.balances(Book.PUBLIC, gate.name()));
                }
                load.run();
                chaincode.kill();
            }
            chaincode.start();
        }
    },
    DISTANT_CLIENTS {
        @Override
        void around(Round round, Runnable load) {
            round.line().throttle(round.random().nextInt(20_000, 2_500_000));
            load.run();
            round.line().lift();
        }
    },
    /** Two peers answer at once, first with as many of Fabric's largest sample blocks as a message holds. */
    BLOCK_SOURCES {
        @Override
        void around(Round round, Runnable load) {
            List<Runnable> tasks = new ArrayList<>(List.of(load));
            for (BlockSource source : round.sources()) {
                SplittableRandom own = round.random().split();
                tasks.add(() -> {
                    source.respond(11, 9_400_000);
                    IntStream.range(0, 3)
                            .forEach(time -> source.respond(own.nextInt(1, 12), 9_400_000 >> own.nextInt(6)));
                });
            }
            Concurrently.forEach(tasks, Runnable::run);
        }
    };

    abstract void around(Round round, Runnable load) throws IOException, InterruptedException;
}
