package dev.millrace.broker.cluster.loader;

import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.commons.ClassRemapper;
import net.bytebuddy.jar.asm.commons.SimpleRemapper;

/** Rewrites a class so that it uses the substitutes. */
final class Substitution extends ClassVisitor {
    private static final String SUBSTITUTES = "dev/millrace/broker/cluster/substitute/";
    private static final String RAFT_CLIENT = "org.apache.kafka.raft.KafkaRaftClient";

    /** A run is shorter than the fixed interval at which kafka-raft trims its log, so no node would need a snapshot. */
    private static final Long TRIM_INTERVAL_MS = 60_000L;

    private static final Long SHORT_TRIM_INTERVAL_MS = 1_000L;

    private final boolean raftClient;

    private Substitution(ClassVisitor next, boolean raftClient) {
        super(Opcodes.ASM9, next);
        this.raftClient = raftClient;
    }

    static byte[] apply(String name, byte[] original) {
        Map<String, String> types = new HashMap<>();
        types.put("org/apache/kafka/queue/KafkaEventQueue", SUBSTITUTES + "VirtualEventQueue");
        types.put("org/slf4j/LoggerFactory", SUBSTITUTES + "TraceLogger");
        boolean raftClient = name.equals(RAFT_CLIENT);
        if (raftClient) {
            // This map decides the order in which listeners get a commit.
            types.put("java/util/IdentityHashMap", "java/util/LinkedHashMap");
        }
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(original)
                .accept(
                        new ClassRemapper(
                                new Substitution(writer, raftClient), new SimpleRemapper(Opcodes.ASM9, types)),
                        0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new Instructions(super.visitMethod(access, name, descriptor, signature, exceptions));
    }

    private final class Instructions extends MethodVisitor {
        Instructions(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean randomId = owner.equals("java/util/UUID") && name.equals("randomUUID");
            // The order of unmodifiable sets and maps differs between JVMs.
            String method = owner.equals("java/util/stream/Collectors") ? name.replace("toUnmodifiable", "to") : name;
            super.visitMethodInsn(opcode, randomId ? SUBSTITUTES + "Ambient" : owner, method, descriptor, isInterface);
            if (opcode == Opcodes.INVOKESTATIC
                    && (owner.equals("java/util/Set") || owner.equals("java/util/Map"))
                    && !name.equals("entry")) {
                super.visitMethodInsn(
                        opcode, SUBSTITUTES + "StableOrder", "of", "(L" + owner + ";)L" + owner + ";", false);
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            super.visitLdcInsn(raftClient && TRIM_INTERVAL_MS.equals(value) ? SHORT_TRIM_INTERVAL_MS : value);
        }
    }
}
