package dev.millrace.pipeline.simulation.loader;

import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.apache.kafka.clients.admin.Admin;

/** Connects the product to the doubles, and gives each simulated process the things that a real one has for itself. */
final class ProductRewriter extends ClassVisitor {

    private static final String SIMULATION = "dev/millrace/pipeline/simulation/";
    private static final String PROCESS = Type.getInternalName(SimulatedProcess.class);

    /** The static fields that are read from the method of {@code Statics} with their name. */
    private static final Map<String, String> STATICS = Map.of(
            "dev/millrace/connect/whole/HeldMemory.HEAP",
            "heldMemory",
            "dev/millrace/connect/worker/config/PluginCalls.CALLERS",
            "pluginCallers",
            "dev/millrace/connector/jdbc/dialect/Dialects.ALL",
            "dialects",
            "dev/millrace/connector/jdbc/sink/write/StepWriter.HELD_BYTES",
            "heldBytes",
            "dev/millrace/connector/jdbc/sink/waiting/WaitingRoom.ROOMS",
            "waitingRooms",
            "dev/millrace/connector/jdbc/source/query/HeapShare.TASKS",
            "readingTasks",
            "dev/millrace/connector/jdbc/source/query/HeapShare.WIDE_TURN",
            "wideTurn");

    /** The classes that hold a file's lock or native memory. */
    private static final Set<String> RESOURCES = Set.of(
            "dev/millrace/streams/disk/LockedFile",
            "dev/millrace/streams/disk/RocksOptions",
            "dev/millrace/streams/disk/RocksStorage");

    /** Its ticks would be a third of all switches between threads, and no work takes any time here. */
    private static final String TICKING_CLOCK = "dev/millrace/streams/runtime/TickingClock";

    private static final Long TICK_MS = 10L;
    private static final Long LONG_TICK_MS = 250L;

    private String className;

    ProductRewriter(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        className = name;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        String atReturn = RESOURCES.contains(className)
                ? Map.of("<init>", "own", "close", "disown").get(name)
                : null;
        return new Body(super.visitMethod(access, name, descriptor, signature, exceptions), atReturn);
    }

    private final class Body extends MethodVisitor {
        /** The method of the process that gets the instance; null for none. */
        private final String atReturn;

        Body(MethodVisitor next, String atReturn) {
            super(Opcodes.ASM9, next);
            this.atReturn = atReturn;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            String method = opcode == Opcodes.GETSTATIC ? STATICS.get(owner + "." + name) : null;
            if (method == null) {
                super.visitFieldInsn(opcode, owner, name, descriptor);
            } else {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, SIMULATION + "Statics", method, "()Ljava/lang/Object;", false);
                super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.equals(Type.getInternalName(Admin.class)) && name.equals("create")) {
                super.visitMethodInsn(opcode, SIMULATION + "log/MemoryAdmin", name, descriptor, false);
            } else if (owner.equals("dev/millrace/rows/ClientInternals") && name.equals("areKnown")) {
                super.visitInsn(Opcodes.ICONST_0); // The doubles have none of Kafka's private members.
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            super.visitLdcInsn(className.equals(TICKING_CLOCK) && TICK_MS.equals(value) ? LONG_TICK_MS : value);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN && atReturn != null) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, PROCESS, atReturn, "(Ljava/lang/AutoCloseable;)V", false);
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            super.visitMaxs(Math.max(1, stack), locals);
        }
    }
}
