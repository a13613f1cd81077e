package orrery.coordinator;

import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.SplittableRandom;

/**
 * Makes {@code UUID.randomUUID} return the sequence of {@code Outbox::random} in src/core/model/protocol/handler.rs.
 * Assignments depend on member ids, so Kafka and the model must generate the same ones.
 */
public final class SeededUuids extends SecureRandomSpi {
    private static final long GAMMA = 0x9e3779b97f4a7c15L;
    private static long seed;
    private static long count;

    /** Must run before the first UUID is generated. */
    static void install() {
        Provider provider = new Provider("SeededUuids", "1", "Repeatable member ids") {};
        provider.put("SecureRandom.SeededUuids", SeededUuids.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    static void restart(long scenarioSeed) {
        seed = scenarioSeed;
        count = 0;
    }

    @Override
    protected void engineNextBytes(byte[] uuid) {
        count++;
        ByteBuffer.wrap(uuid).putLong(splitMix(seed, count)).putLong(splitMix(count, seed));
    }

    private static long splitMix(long one, long other) {
        return new SplittableRandom(one * GAMMA + other).nextLong();
    }

    @Override
    protected void engineSetSeed(byte[] ignored) {}

    @Override
    protected byte[] engineGenerateSeed(int length) {
        return new byte[length];
    }
}
