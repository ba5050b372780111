package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BOOLEAN;
import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.HashSet;
import java.util.Set;

/** Go's demands on the extensions that Go knows, whether or not an extension is used later. */
final class ExtensionForm {
    private static final ByteString AUTHORITY_INFORMATION = ByteString.fromHex("2b06010505070101");
    private static final ByteString STANDARD = ByteString.fromHex("551d");

    private static final int TAG_0 = 0x80;
    private static final int TAG_1 = 0x81;
    private static final int TAG_6 = 0x86;
    private static final int STRUCTURE_0 = 0xa0;
    private static final int STRUCTURE_1 = 0xa1;

    private static final int EMAIL = 0x81;
    private static final int HOST = 0x82;
    private static final int ADDRESS = 0x87;

    private ExtensionForm() {}

    static void check(ByteString identifier, boolean critical, ByteString value) throws RefusedException {
        DerCursor in = new DerCursor(value);
        if (identifier.equals(AUTHORITY_INFORMATION)) {
            demand(!critical, "an extension must not be critical");
            checkAuthorityInformation(in.enter(SEQUENCE));
        } else if (identifier.size() == 3 && identifier.startsWith(STANDARD)) {
            checkStandard(identifier.byteAt(2), critical, in);
        }
    }

    private static void checkStandard(int number, boolean critical, DerCursor in) throws RefusedException {
        switch (number) {
            case 14 -> {
                demand(!critical, "an extension must not be critical");
                in.element(OCTET_STRING);
            }
            case 15 -> in.bits();
            case 17 -> checkNames(in.enter(SEQUENCE));
            case 19 -> checkConstraints(in.enter(SEQUENCE));
            case 30 -> checkNameConstraints(in);
            case 31 -> checkRevocationPoints(in.enter(SEQUENCE));
            case 32 -> checkPolicies(in.enter(SEQUENCE));
            case 33 -> checkMappings(in.enter(SEQUENCE));
            case 35 -> {
                demand(!critical, "an extension must not be critical");
                optional(in.enter(SEQUENCE), TAG_0);
            }
            case 36 -> checkPolicyConstraints(in.enter(SEQUENCE));
            case 37 -> checkPurposes(in.enter(SEQUENCE));
            case 54 -> demand(in.integer().size() <= Long.BYTES, "a number is too large");
            default -> {
                // Go does not know any others.
            }
        }
    }

    private static void optional(DerCursor in, int tag) throws RefusedException {
        if (in.isAt(tag)) {
            in.element();
        }
    }

    private static void checkAuthorityInformation(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor access = in.enter(SEQUENCE);
            access.identifier();
            optional(access, TAG_6);
        }
    }

    private static void checkConstraints(DerCursor in) throws RefusedException {
        if (in.isAt(BOOLEAN)) {
            in.flag();
        }
        if (in.isAt(INTEGER)) {
            ByteString length = in.integer();
            demand(length.byteAt(0) >= 0 && length.size() <= Long.BYTES, "the path length constraint is invalid");
        }
    }

    private static void checkNames(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            ByteString name = in.element();
            int tag = name.byteAt(0) & 0xff;
            ByteString content = new DerCursor(name).content(tag);
            switch (tag) {
                case EMAIL, HOST, TAG_6 -> demand(NameStrings.isAscii(content), "an alternative name is malformed");
                case ADDRESS -> demand(content.size() == 4 || content.size() == 16, "an IP address is malformed");
                default -> {
                    // Other names say nothing to Go.
                }
            }
        }
    }

    private static void checkNameConstraints(DerCursor in) throws RefusedException {
        DerCursor constraints = in.enter(SEQUENCE);
        int size = 0;
        for (int tag : new int[] {STRUCTURE_0, STRUCTURE_1}) {
            if (constraints.isAt(tag)) {
                size += constraints.content(tag).size();
            }
        }
        demand(in.isAtEnd() && constraints.isAtEnd() && size > 0, "the name constraints are malformed");
    }

    private static void checkRevocationPoints(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor point = in.enter(SEQUENCE);
            if (point.isAt(STRUCTURE_0)) {
                DerCursor names = point.enter(STRUCTURE_0).enter(STRUCTURE_0);
                while (names.isAt(TAG_6)) {
                    names.element();
                }
            }
        }
    }

    private static void checkPolicies(DerCursor in) throws RefusedException {
        Set<ByteString> seen = new HashSet<>();
        while (!in.isAtEnd()) {
            ByteString policy = in.enter(SEQUENCE).content(DerCursor.OBJECT_IDENTIFIER);
            demand(isIdentifier(policy) && seen.add(policy), "a policy is malformed or occurs twice");
        }
    }

    /** Here the parts of an identifier may be of any size. */
    private static boolean isIdentifier(ByteString content) {
        boolean begins = true;
        for (byte next : content) {
            if (begins && next == (byte) 0x80) {
                return false;
            }
            begins = next >= 0;
        }
        return begins && !content.isEmpty();
    }

    private static void checkMappings(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor mapping = in.enter(SEQUENCE);
            mapping.element(DerCursor.OBJECT_IDENTIFIER);
            mapping.element(DerCursor.OBJECT_IDENTIFIER);
        }
    }

    private static void checkPolicyConstraints(DerCursor in) throws RefusedException {
        for (int tag : new int[] {TAG_0, TAG_1}) {
            if (in.isAt(tag)) {
                ByteString number = DerCursor.value(INTEGER, in.content(tag));
                demand(new DerCursor(number).integer().size() <= Long.BYTES, "a number is too large");
            }
        }
    }

    private static void checkPurposes(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            in.identifier();
        }
    }
}
