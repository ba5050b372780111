package dev.grapevine.crypto.pkcs11;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Calls a vendor's PKCS#11 library through JNA. The JDK's provider cannot be used, because it sees only keys whose certificate is in the token,
 * and Fabric stores none there. The layouts are those of 64-bit Linux and macOS, where a {@code CK_ULONG} and a pointer both have eight bytes.
 */
final class NativeCryptoki implements Cryptoki {
    private static final int WORD = Long.BYTES;
    private static final int LABEL_BYTES = 32;
    private static final int TOKEN_INFO_BYTES = 512;
    private static final int MAX_SIGNATURE_BYTES = 256;

    /** The positions of {@code ulMaxSessionCount} and {@code ulMaxRwSessionCount} among the words of {@code CK_TOKEN_INFO}. */
    private static final List<Integer> SESSION_LIMITS = List.of(13, 15);

    private static final long CKF_OS_LOCKING_OK = 2;
    private static final long CKF_RW_SERIAL_SESSION = 2 | 4;
    private static final long CKU_USER = 1;
    private static final long CKA_CLASS = 0;
    private static final long CKA_ID = 0x102;
    private static final long CKO_PRIVATE_KEY = 3;
    private static final long CKM_ECDSA = 0x1041;

    private static final long CKR_OK = 0;
    private static final long CKR_USER_ALREADY_LOGGED_IN = 0x100;
    private static final long CKR_CRYPTOKI_ALREADY_INITIALIZED = 0x191;
    /** The PIN is incorrect, has invalid characters, or has a wrong length. */
    private static final Set<Long> CKR_WRONG_PIN = Set.of(0xa0L, 0xa1L, 0xa2L);

    private static final Map<Long, String> CKR_NAMES = Map.ofEntries(
            Map.entry(0x5L, "GENERAL_ERROR"),
            Map.entry(0x6L, "FUNCTION_FAILED"),
            Map.entry(0x30L, "DEVICE_ERROR"),
            Map.entry(0x32L, "DEVICE_REMOVED"),
            Map.entry(0x63L, "KEY_TYPE_INCONSISTENT"),
            Map.entry(0x68L, "KEY_FUNCTION_NOT_PERMITTED"),
            Map.entry(0x70L, "MECHANISM_INVALID"),
            Map.entry(0xa3L, "PIN_EXPIRED"),
            Map.entry(0xa4L, "PIN_LOCKED"),
            Map.entry(0xb0L, "SESSION_CLOSED"),
            Map.entry(0xb1L, "SESSION_COUNT"),
            Map.entry(0xb3L, "SESSION_HANDLE_INVALID"),
            Map.entry(0xe0L, "TOKEN_NOT_PRESENT"),
            Map.entry(0x101L, "USER_NOT_LOGGED_IN"));

    /** The functions, with their positions in {@code CK_FUNCTION_LIST}. */
    enum Entry {
        C_Initialize(0),
        C_Finalize(1),
        C_GetSlotList(4),
        C_GetTokenInfo(6),
        C_OpenSession(12),
        C_CloseSession(13),
        C_Login(18),
        C_FindObjectsInit(26),
        C_FindObjects(27),
        C_FindObjectsFinal(28),
        C_SignInit(42),
        C_Sign(43);

        private final int position;

        Entry(int position) {
            this.position = position;
        }
    }

    private final String path;
    /** JNA unloads a library that nothing refers to. */
    private volatile @Nullable Loaded loaded;

    /** Whether this class has initialised the library, and not an embedding application that uses it too. */
    private boolean owned;

    private record Loaded(NativeLibrary library, Pointer functions) {}

    /** The library is loaded at the first call. */
    NativeCryptoki(String path) {
        this.path = path;
    }

    private Loaded load() {
        try {
            if (Native.LONG_SIZE != WORD) {
                throw new TokenException("PKCS#11 needs 64-bit Linux or macOS");
            }
            NativeLibrary library = NativeLibrary.getInstance(path);
            PointerByReference functions = new PointerByReference();
            check("C_GetFunctionList", library.getFunction("C_GetFunctionList").invokeLong(new Object[] {functions}));
            return new Loaded(library, functions.getValue());
        } catch (LinkageError e) {
            String reason = String.valueOf(e.getMessage()).lines().limit(2).reduce("", (one, next) -> one + " " + next);
            throw new TokenException(
                    "cannot load the PKCS#11 library " + path + " (peer.BCCSP.PKCS11.Library):" + reason);
        }
    }

    private long call(Entry function, @Nullable Object... arguments) {
        Loaded library = loaded;
        if (library == null) {
            library = load();
            loaded = library;
        }
        // The list begins with a version, which is padded to a word.
        Pointer address = library.functions().getPointer(WORD * (1L + function.position));
        return Function.getFunction(address).invokeLong(arguments);
    }

    private void require(Entry function, @Nullable Object... arguments) {
        check(function.name(), call(function, arguments));
    }

    private static void check(String function, long result) {
        if (result != CKR_OK) {
            String code = CKR_NAMES.containsKey(result)
                    ? "CKR_" + CKR_NAMES.get(result)
                    : "error 0x" + Long.toHexString(result);
            throw new TokenException(function + " of the PKCS#11 library failed with " + code);
        }
    }

    /** The slot is looked up for every session, because a token that has been away may return in another slot. */
    @Override
    public long openSession(String label) {
        initialise();
        long[] session = new long[1];
        require(Entry.C_OpenSession, slotOf(label), CKF_RW_SERIAL_SESSION, null, null, session);
        return session[0];
    }

    /** A token reports 0 if it has no limit, and -1 if it does not tell. */
    @Override
    public int maxSessions(String label) {
        initialise();
        long[] info = new long[TOKEN_INFO_BYTES / WORD];
        require(Entry.C_GetTokenInfo, slotOf(label), info);
        return (int) SESSION_LIMITS.stream()
                .mapToLong(word -> info[word])
                .filter(limit -> limit > 0)
                .reduce(Integer.MAX_VALUE, Math::min);
    }

    /** Libraries need not be thread-safe until they are initialised. */
    private synchronized void initialise() {
        long result = call(Entry.C_Initialize, (Object) new long[] {0, 0, 0, 0, CKF_OS_LOCKING_OK, 0});
        if (result != CKR_CRYPTOKI_ALREADY_INITIALIZED) {
            check(Entry.C_Initialize.name(), result);
            owned = true;
        }
    }

    /** The result of the call is ignored: a library that has lost its HSM may report an error, and the next session shows its state. */
    @Override
    public synchronized boolean reset() {
        if (owned) {
            call(Entry.C_Finalize, (Object) null);
        }
        return owned;
    }

    private long slotOf(String label) {
        long[] count = new long[1];
        require(Entry.C_GetSlotList, (byte) 1, null, count);
        long[] slots = new long[Math.toIntExact(count[0]) + 1];
        count[0] = slots.length;
        require(Entry.C_GetSlotList, (byte) 1, slots, count);
        List<String> others = new ArrayList<>();
        for (int index = 0; index < count[0]; index++) {
            byte[] info = new byte[TOKEN_INFO_BYTES];
            if (call(Entry.C_GetTokenInfo, slots[index], info) == CKR_OK) {
                String found = new String(info, 0, LABEL_BYTES, UTF_8)
                        .replace('\0', ' ')
                        .stripTrailing();
                if (found.equals(label)) {
                    return slots[index];
                }
                others.add(found);
            }
        }
        others.removeIf(String::isEmpty);
        throw new TokenException(
                "could not find token with label " + label + " (peer.BCCSP.PKCS11.Label); the library has " + others);
    }

    @Override
    public boolean login(long session, String pin) {
        byte[] bytes = pin.getBytes(UTF_8);
        long result = call(Entry.C_Login, session, CKU_USER, bytes, (long) bytes.length);
        if (CKR_WRONG_PIN.contains(result)) {
            return false;
        }
        if (result != CKR_USER_ALREADY_LOGGED_IN) {
            check(Entry.C_Login.name(), result);
        }
        return true;
    }

    @Override
    public OptionalLong findPrivateKey(long session, ByteString id) {
        try (Memory values = new Memory((long) WORD + id.size())) {
            values.setLong(0, CKO_PRIVATE_KEY);
            values.write(WORD, id.toByteArray(), 0, id.size());
            long address = Pointer.nativeValue(values);
            long[] template = {CKA_CLASS, address, WORD, CKA_ID, address + WORD, id.size()};
            require(Entry.C_FindObjectsInit, session, template, 2L);
            long[] key = new long[1];
            long[] count = new long[1];
            require(Entry.C_FindObjects, session, key, 1L, count);
            require(Entry.C_FindObjectsFinal, session);
            return count[0] == 0 ? OptionalLong.empty() : OptionalLong.of(key[0]);
        }
    }

    @Override
    public ByteString sign(long session, long key, ByteString digest) {
        require(Entry.C_SignInit, session, new long[] {CKM_ECDSA, 0, 0}, key);
        byte[] signature = new byte[MAX_SIGNATURE_BYTES];
        long[] length = {signature.length};
        require(Entry.C_Sign, session, digest.toByteArray(), (long) digest.size(), signature, length);
        return ByteString.copyFrom(signature, 0, Math.toIntExact(length[0]));
    }

    @Override
    public void closeSession(long session) {
        call(Entry.C_CloseSession, session);
    }
}
