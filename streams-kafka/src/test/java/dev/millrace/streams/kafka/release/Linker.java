package dev.millrace.streams.kafka.release;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Resolves all references of a class file to Kafka and to Millrace, with the access rights of that class. */
final class Linker {

    private static final ClassLoader LOADER = Linker.class.getClassLoader();

    private final Set<String> problems = new TreeSet<>();
    private final String className;

    private interface Step {
        void run() throws ReflectiveOperationException;
    }

    private Linker(String className) {
        this.className = className;
    }

    /** Returns a line for each error that the class can meet at run time. */
    static Set<String> problems(byte[] classFile) {
        var reader = new ClassReader(classFile);
        var linker = new Linker(reader.getClassName());
        linker.attempt(linker.className, () -> linker.link(reader));
        return linker.problems;
    }

    private void link(ClassReader reader) throws ReflectiveOperationException {
        var node = new ClassNode();
        Remapper loadEachType = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String type) {
                attempt(type, () -> load(type));
                return type;
            }
        };
        reader.accept(new ClassRemapper(node, loadEachType), ClassReader.SKIP_DEBUG);
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(load(className), MethodHandles.lookup());
        node.methods.forEach(method -> method.instructions.forEach(instruction -> link(lookup, instruction)));
        if (!Modifier.isAbstract(node.access)) {
            requireImplementations(lookup);
        }
    }

    private void link(MethodHandles.Lookup lookup, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode field) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            int kind = isStatic ? Opcodes.H_GETSTATIC : Opcodes.H_GETFIELD;
            resolve(lookup, new Handle(kind, field.owner, field.name, field.desc, false));
        } else if (instruction instanceof MethodInsnNode call) {
            int kind = opcode == Opcodes.INVOKESTATIC ? Opcodes.H_INVOKESTATIC : Opcodes.H_INVOKEVIRTUAL;
            resolve(lookup, new Handle(kind, call.owner, call.name, call.desc, call.itf));
        } else if (instruction instanceof InvokeDynamicInsnNode lambda
                && lambda.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
            String implemented = Type.getReturnType(lambda.desc).getInternalName();
            String descriptor = ((Type) lambda.bsmArgs[0]).getDescriptor();
            resolve(lookup, new Handle(Opcodes.H_INVOKEINTERFACE, implemented, lambda.name, descriptor, true));
            resolve(lookup, (Handle) lambda.bsmArgs[1]);
        }
    }

    private void resolve(MethodHandles.Lookup lookup, Handle member) {
        attempt(member.getOwner(), () -> {
            Class<?> owner = load(member.getOwner());
            String name = member.getName();
            boolean isField = member.getTag() <= Opcodes.H_PUTSTATIC;
            MethodType type = MethodType.fromMethodDescriptorString((isField ? "()" : "") + member.getDesc(), LOADER);
            if (!isField && owner.isInterface() != member.isInterface()) {
                throw new IncompatibleClassChangeError(owner + " has changed between class and interface");
            }
            if (name.equals("<init>")) {
                // A lookup refuses the protected constructor of a superclass.
                Constructor<?> constructor = owner.getDeclaredConstructor(type.parameterArray());
                if (!Modifier.isProtected(constructor.getModifiers())) {
                    lookup.unreflectConstructor(constructor);
                }
                return;
            }
            switch (member.getTag()) {
                case Opcodes.H_GETFIELD -> lookup.findGetter(owner, name, type.returnType());
                case Opcodes.H_GETSTATIC -> lookup.findStaticGetter(owner, name, type.returnType());
                case Opcodes.H_INVOKESTATIC -> lookup.findStatic(owner, name, type);
                default -> lookup.findVirtual(owner, name, type);
            }
        });
    }

    private void requireImplementations(MethodHandles.Lookup lookup) throws ReflectiveOperationException {
        Class<?> own = lookup.lookupClass();
        var inherited = new ArrayList<>(List.of(own.getMethods()));
        for (Class<?> parent = own.getSuperclass(); parent != null; parent = parent.getSuperclass()) {
            inherited.addAll(List.of(parent.getDeclaredMethods()));
        }
        for (Method method : inherited) {
            if (Modifier.isAbstract(method.getModifiers())) {
                var type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
                if (Modifier.isAbstract(lookup.revealDirect(lookup.findVirtual(own, method.getName(), type))
                        .getModifiers())) {
                    problems.add(className + " lacks " + method);
                }
            }
        }
    }

    private void attempt(String type, Step step) {
        if (type.startsWith("org/apache/kafka/") || type.startsWith("dev/millrace/")) {
            try {
                step.run();
            } catch (ReflectiveOperationException | LinkageError | TypeNotPresentException e) {
                problems.add(className + ": " + e);
            }
        }
    }

    private static Class<?> load(String internalName) throws ClassNotFoundException {
        return Class.forName(internalName.replace('/', '.'), false, LOADER);
    }
}
