package dev.millrace.connect.plugin;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/**
 * The first part of a class file (JVMS §4): its name, superclass and interfaces. Reading it is faster than loading the
 * class, and runs no static initialisers.
 *
 * @param parent null for java.lang.Object and module descriptors
 */
public record ClassHeader(String name, int access, @Nullable String parent, List<String> interfaces) {

    private static final int MAGIC = 0xCAFEBABE;
    private static final int VERSION_AT = 4;

    boolean isConcrete() {
        return !Modifier.isAbstract(access) && !Modifier.isInterface(access) && Modifier.isPublic(access);
    }

    /**
     * Reads a class file of any version.
     *
     * @throws IOException also if it is no class file; an {@link EOFException} if it is damaged
     */
    public static ClassHeader read(InputStream classFile) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(classFile.readAllBytes());
        try {
            if (bytes.getInt(0) != MAGIC) {
                throw new IOException("not a class file");
            }
            // ASM refuses versions that are newer than itself, although their headers have the same form.
            var file = new ClassReader(bytes.putInt(VERSION_AT, Opcodes.V17).array());
            return new ClassHeader(
                    dotted(file.getClassName()),
                    file.getAccess(),
                    file.getSuperName() == null ? null : dotted(file.getSuperName()),
                    Stream.of(file.getInterfaces()).map(ClassHeader::dotted).toList());
        } catch (RuntimeException e) { // ASM does not check its input.
            throw new EOFException("damaged class file: " + e);
        }
    }

    private static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }
}
