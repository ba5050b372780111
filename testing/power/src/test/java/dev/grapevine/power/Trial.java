package dev.grapevine.power;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Cuts the power throughout one procedure, and compares the peer after each cut with one that had none. */
final class Trial {
    private static final int MAX_FAULTS = 5;

    private final Rig rig;
    private final Form form;
    private final Procedure procedure;
    private final Host.Setup setup;
    private final Cut beginning;
    private final WholeState expected;
    private final Set<List<Object>> mounted = new HashSet<>();
    private final Set<List<Object>> checked = new HashSet<>();
    private final List<String> faults = new ArrayList<>();
    private int syncs;
    private int cuts;

    /** Prepares a disk, and runs the procedure on it without a cut. */
    Trial(Rig rig, Procedure procedure, Host.Setup setup, Form form) throws Exception {
        this.rig = rig;
        this.form = form;
        this.procedure = procedure;
        this.setup = setup;
        this.beginning = new Cut(rig.images().resolve("prepared.image"), List.of(), 0, "at the beginning");
        try (Disk disk = rig.mountEmpty()) {
            try (Host host = rig.boot(setup)) {
                procedure.preparation().on(host);
            }
            disk.saveTo(beginning.image());
            this.expected = finish(beginning);
        }
    }

    /** Checks all cuts of one run. In the long form, the power then fails again throughout the recovery from a random one of them. */
    void run(Recorder.Kernel kernel, Random random) throws Exception {
        Path copies = Files.createTempDirectory(rig.images(), "copies");
        try {
            Cut from = beginning;
            for (int round = 0; round < form.rounds && faults.isEmpty(); round++) {
                List<Cut> recorded = record(from, copies, kernel, random);
                for (Cut cut : recorded) {
                    if (faults.size() < MAX_FAULTS) {
                        check(
                                cut,
                                round == 0
                                        ? cut.moment()
                                        : cut.moment() + ", in the recovery from a cut " + from.moment());
                    }
                }
                from = recorded.get(random.nextInt(recorded.size()));
            }
        } finally {
            PrivateFiles.deleteTree(copies);
        }
    }

    private List<Cut> record(Cut from, Path copies, Recorder.Kernel kernel, Random random) throws Exception {
        try (Disk disk = rig.mount(from);
                Host host = rig.boot(setup)) {
            if (from.equals(beginning) && procedure.beginsRunning()) {
                host.settle();
            }
            disk.syncAll();
            Recorder recorder = new Recorder(disk, from.reported(), copies, kernel, new Random(random.nextLong()));
            try (SyncListener listener = new SyncListener(recorder);
                    MemoryPressure pressure = new MemoryPressure();
                    RandomCuts between = new RandomCuts(recorder, new Random(random.nextLong()))) {
                for (Procedure.Step step : procedure.after(from)) {
                    step.action().on(host);
                    recorder.report(step.name());
                }
                procedure.end().on(host);
            }
            syncs += recorder.syncs();
            return recorder.cuts();
        }
    }

    private void check(Cut cut, String moment) throws IOException {
        cuts++;
        String fault = "";
        // Mounting takes time, and many cuts differ only in their moments.
        if (mounted.add(List.of(cut.reported(), cut.image(), cut.writtenBack()))) {
            try (Disk disk = rig.mount(cut)) {
                if (checked.add(List.of(cut.reported(), form.digest(disk.root())))) {
                    System.out.println("Recovering from a cut: procedure=" + procedure.name() + " moment=" + moment);
                    fault = faultAfter(cut);
                }
            }
        }
        if (!fault.isEmpty()) {
            Path kept = rig.newLastingImage();
            try (Disk disk = rig.mount(cut)) {
                disk.saveTo(kept);
            }
            faults.add("%s, cut %s: %s. The disk is in %s".formatted(procedure.name(), moment, fault, kept));
        }
    }

    private String faultAfter(Cut cut) {
        try {
            List<String> differences = finish(cut).differencesFrom(expected);
            return differences.isEmpty()
                    ? ""
                    : "%d of %d facts differ, such as %s"
                            .formatted(
                                    differences.size(),
                                    expected.size(),
                                    differences.stream().limit(3).toList());
        } catch (Exception | AssertionError e) {
            return "the peer does not recover: " + e;
        }
    }

    private WholeState finish(Cut cut) throws Exception {
        try (Host host = rig.boot(setup)) {
            for (Procedure.Step step : procedure.after(cut)) {
                step.action().on(host);
            }
            procedure.end().on(host);
            return WholeState.of(host);
        }
    }

    List<String> faults() {
        return List.copyOf(faults);
    }

    int syncs() {
        return syncs;
    }

    String figures() {
        return "%s: syncs=%d cuts=%d distinct=%d facts=%d"
                .formatted(procedure.name(), syncs, cuts, checked.size(), expected.size());
    }
}
