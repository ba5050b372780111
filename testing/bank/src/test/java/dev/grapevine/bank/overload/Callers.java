package dev.grapevine.bank.overload;

import java.util.List;

/** The clients that a seed draws. */
enum Callers {
    WITH_DEADLINES,

    /** This is the default of Fabric's client libraries. */
    WITHOUT_DEADLINES,

    /** See {@link GoGateway}. */
    GO_GATEWAYS;

    static final List<Callers> ALL = List.of(values());
}
