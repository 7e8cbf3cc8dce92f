package dev.millrace.connect.worker.factory;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a sink task without the contract may hold records after {@code put}. Such a task must write them in {@code flush} or hold their
 * offsets back in {@code preCommit}. Many other tasks have an empty {@code flush}, since old API versions require one.
 */
final class SinkBuffering {

    private static final Logger LOG = LoggerFactory.getLogger(SinkBuffering.class);

    private SinkBuffering() {}

    static boolean isPossible(Class<? extends SinkTask> task) {
        try {
            Class<?> flushing = task.getMethod("flush", Map.class).getDeclaringClass();
            return task.getMethod("preCommit", Map.class).getDeclaringClass() != SinkTask.class
                    || (flushing != SinkTask.class && flushDoesWork(flushing));
        } catch (NoSuchMethodException | IOException | IllegalArgumentException | LinkageError e) {
            LOG.debug("Taken as buffering: class={}", task.getName(), e);
            return true;
        }
    }

    private static boolean flushDoesWork(Class<?> type) throws IOException {
        try (InputStream classFile =
                type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            FlushVisitor visitor = new FlushVisitor();
            new ClassReader(classFile).accept(visitor, ClassReader.SKIP_DEBUG);
            return visitor.doesWork;
        }
    }

    private static final class FlushVisitor extends ClassVisitor {

        private boolean doesWork = true;

        FlushVisitor() {
            super(Opcodes.ASM9);
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            if (!name.equals("flush") || !descriptor.equals("(Ljava/util/Map;)V")) {
                return null;
            }
            return new MethodVisitor(api) {
                private boolean calls;

                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean onInterface) {
                    calls = true;
                }

                @Override
                public void visitMaxs(int stack, int locals) {
                    doesWork = calls || stack > 0;
                }
            };
        }
    }
}
