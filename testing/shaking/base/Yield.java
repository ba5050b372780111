package java.lang;

/** Lets the woken thread run first. A call site yields less often the more a test uses it, so busy paths stay fast. */
public final class Yield {
    private static final int[] USES = new int[1 << 16];
    private static java.util.Random random;
    private static String current;

    public static void now() {
        String test = jdk.internal.misc.VM.isBooted() ? System.getProperty("shake.test") : null;
        if (test == null) {
            return;
        }
        if (random == null) {
            random = new java.util.Random(Long.getLong("shake.seed"));
        }
        if (test != current) {
            current = test;
            java.util.Arrays.fill(USES, 0);
        }
        int site = java.util.Arrays.hashCode(new Throwable().getStackTrace()) & 0xffff;
        if (random.nextInt(2 * Math.max(1, ++USES[site])) == 0) {
            try {
                Thread.sleep((long) Math.pow(40, 0.3 + 0.7 * random.nextDouble()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
