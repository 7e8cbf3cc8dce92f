package dev.millrace.connect.plugin;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Redirects the calls and method references that end the process to {@link RefusedExit}. Java 24 and later have no security
 * manager that could refuse them. Each replacement takes the same operands, so the stack map frames stay valid.
 */
final class ExitCalls {

    private static final String RUNTIME = "java/lang/Runtime";
    private static final Set<String> OWNERS = Set.of("java/lang/System", RUNTIME, "org/apache/kafka/common/utils/Exit");

    private ExitCalls() {}

    /**
     * Returns the class file with the calls replaced, or the same array if it mentions none.
     *
     * @throws IllegalArgumentException when the class file is newer than ASM
     */
    static byte[] replace(byte[] classFile) {
        // The constant pool has each name after its length in two bytes. The first is a zero, too common for a fast
        // search.
        String text = new String(classFile, StandardCharsets.ISO_8859_1);
        boolean mentioned = (text.contains("\4exit") || text.contains("\4halt"))
                && OWNERS.stream().anyMatch(text::contains);
        return mentioned ? ClassRewriter.rewrite(classFile) : classFile;
    }

    /** A class of its own, so that ASM is loaded only when it is needed. */
    private static final class ClassRewriter extends ClassVisitor {

        private ClassRewriter(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        static byte[] rewrite(byte[] classFile) {
            var reader = new ClassReader(classFile);
            var writer = new ClassWriter(reader, 0);
            reader.accept(new ClassRewriter(writer), 0);
            return writer.toByteArray();
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodRewriter(super.visitMethod(access, name, descriptor, signature, exceptions));
        }
    }

    private static final class MethodRewriter extends MethodVisitor {

        private static final String TARGET = Type.getInternalName(RefusedExit.class);

        MethodRewriter(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (exits(owner, name)) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, TARGET, name, asStatic(owner, descriptor), false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            super.visitInvokeDynamicInsn(
                    name,
                    descriptor,
                    bootstrap,
                    Arrays.stream(arguments).map(MethodRewriter::redirect).toArray());
        }

        private static Object redirect(Object constant) {
            return constant instanceof Handle method && exits(method.getOwner(), method.getName())
                    ? new Handle(
                            Opcodes.H_INVOKESTATIC,
                            TARGET,
                            method.getName(),
                            asStatic(method.getOwner(), method.getDesc()),
                            false)
                    : constant;
        }

        private static boolean exits(String owner, String method) {
            return OWNERS.contains(owner) && (method.equals("exit") || method.equals("halt"));
        }

        private static String asStatic(String owner, String descriptor) {
            return owner.equals(RUNTIME) ? "(L" + RUNTIME + ";" + descriptor.substring(1) : descriptor;
        }
    }
}
