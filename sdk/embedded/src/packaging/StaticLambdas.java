import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Generates the classes for lambdas and method references ahead of time. The JVM normally generates each class on first
 * use, and that machinery accounts for half of all JIT compilation in the first few seconds; avoiding it saves the
 * servers half a second of CPU time.
 *
 * <p>Each lambda call site is replaced with a call to {@code of} on a dedicated class, whose interface method invokes
 * the lambda body. Call sites that need more than casting and boxing are left unchanged.
 */
final class StaticLambdas {
    private static final ClassDesc FACTORY = ClassDesc.of("java.lang.invoke.LambdaMetafactory");
    private static final String INSTANCE = "INSTANCE";
    private static final Map<ClassDesc, ClassDesc> WRAPPERS = Map.of(
            ConstantDescs.CD_boolean,
            ConstantDescs.CD_Boolean,
            ConstantDescs.CD_byte,
            ConstantDescs.CD_Byte,
            ConstantDescs.CD_char,
            ConstantDescs.CD_Character,
            ConstantDescs.CD_short,
            ConstantDescs.CD_Short,
            ConstantDescs.CD_int,
            ConstantDescs.CD_Integer,
            ConstantDescs.CD_long,
            ConstantDescs.CD_Long,
            ConstantDescs.CD_float,
            ConstantDescs.CD_Float,
            ConstantDescs.CD_double,
            ConstantDescs.CD_Double);

    private final ClassFile format;

    StaticLambdas(ClassHierarchyResolver hierarchy) {
        format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
    }

    /**
     * A lambda call site.
     *
     * @param factory the captured argument types and the implemented interface
     * @param method name of the interface method
     * @param erased erased type of that method
     * @param actual instantiated type of that method
     * @param code the implementation method
     */
    private record Site(
            MethodTypeDesc factory,
            String method,
            MethodTypeDesc erased,
            MethodTypeDesc actual,
            DirectMethodHandleDesc code) {
        /**
         * Returns the lambda call site for an instruction, or empty if the instruction is not a lambda that can be
         * precompiled.
         */
        static Optional<Site> in(CodeElement element) {
            if (!(element instanceof InvokeDynamicInstruction call)) return Optional.empty();
            DirectMethodHandleDesc bootstrap = call.bootstrapMethod();
            if (!bootstrap.owner().equals(FACTORY) || !bootstrap.methodName().equals("metafactory"))
                return Optional.empty();
            List<ConstantDesc> about = call.bootstrapArgs();
            return Optional.of(new Site(
                            call.typeSymbol(),
                            call.name().stringValue(),
                            (MethodTypeDesc) about.get(0),
                            (MethodTypeDesc) about.get(2),
                            (DirectMethodHandleDesc) about.get(1)))
                    .filter(Site::isSimple);
        }

        /** Returns the implementation method's type, including the receiver. */
        MethodTypeDesc target() {
            return code.invocationType();
        }

        /** Returns whether casting and boxing suffice to adapt the interface method to its implementation. */
        boolean isSimple() {
            int captured = factory.parameterCount();
            MethodTypeDesc target = target();
            if (target.parameterCount() != captured + erased.parameterCount()) return false;
            for (int i = 0; i < captured; i++) {
                if (!isSame(factory.parameterType(i), target.parameterType(i))) return false;
            }
            for (int i = 0; i < erased.parameterCount(); i++) {
                if (!converts(erased.parameterType(i), actual.parameterType(i), target.parameterType(captured + i)))
                    return false;
            }
            ClassDesc result = erased.returnType();
            return result.equals(ConstantDescs.CD_void) || converts(target.returnType(), actual.returnType(), result);
        }

        private static boolean isSame(ClassDesc from, ClassDesc to) {
            return from.equals(to) || !from.isPrimitive() && !to.isPrimitive();
        }

        private static boolean converts(ClassDesc from, ClassDesc between, ClassDesc to) {
            if (from.isPrimitive() == to.isPrimitive()) return isSame(from, to);
            ClassDesc wrapper = WRAPPERS.get(from.isPrimitive() ? from : to);
            return wrapper != null && (between.equals(wrapper) || between.equals(from) || between.equals(to));
        }
    }

    /**
     * Precompiles a class's lambdas.
     *
     * @return the rewritten class and the generated ones, by internal name; empty if there is nothing to change
     */
    Map<String, byte[]> write(byte[] original) {
        ClassModel model = format.parse(original);
        Map<String, byte[]> written = new TreeMap<>();
        Set<String> opened = new HashSet<>();
        for (MethodModel method : model.methods()) {
            for (CodeElement each : method.code().map(CodeModel::elementList).orElse(List.of())) {
                Site.in(each)
                        .filter(site -> isOwn(model, site))
                        .ifPresent(site -> opened.add(
                                site.code().methodName() + site.code().lookupDescriptor()));
            }
        }
        List<ClassTransform> added = new ArrayList<>();
        boolean isInterface = model.flags().has(AccessFlag.INTERFACE);
        ClassDesc self = model.thisClass().asSymbol();
        ClassTransform calls = ClassTransform.transformingMethodBodies((code, element) -> {
            Optional<Site> found = Site.in(element);
            if (found.isEmpty()) {
                code.with(element);
                return;
            }
            Site site = found.get();
            int number = written.size();
            ClassDesc made = ClassDesc.ofInternalName(model.thisClass().asInternalName() + "$$" + number);
            String target = site.code().methodName();
            if (!isOwn(model, site)) {
                target = "lambda$$" + number;
                String name = target;
                added.add(ClassTransform.endHandler(type -> bridge(type, name, site, isInterface)));
            }
            written.put(
                    model.thisClass().asInternalName() + "$$" + number,
                    implementation(made, self, isInterface, target, site));
            code.invokestatic(made, "of", site.factory());
        });
        byte[] first = format.transformClass(model, calls);
        if (written.isEmpty()) return Map.of();
        ClassTransform open = (type, element) -> {
            if (element instanceof MethodModel method
                    && opened.contains(method.methodName().stringValue()
                            + method.methodType().stringValue())) {
                int flags =
                        method.flags().flagsMask() & ~ClassFile.ACC_PRIVATE | (isInterface ? ClassFile.ACC_PUBLIC : 0);
                type.withMethod(
                        method.methodName(),
                        method.methodType(),
                        flags,
                        copy -> method.forEach(part -> {
                            if (!(part instanceof java.lang.classfile.AccessFlags)) copy.with(part);
                        }));
            } else {
                type.with(element);
            }
        };
        for (ClassTransform each : added) open = open.andThen(each);
        written.put(model.thisClass().asInternalName(), format.transformClass(format.parse(first), open));
        return written;
    }

    /** Returns whether the implementation is a compiler-generated static lambda method of this class. */
    private static boolean isOwn(ClassModel model, Site site) {
        DirectMethodHandleDesc.Kind kind = site.code().kind();
        boolean isStatic =
                kind == DirectMethodHandleDesc.Kind.STATIC || kind == DirectMethodHandleDesc.Kind.INTERFACE_STATIC;
        return isStatic
                && site.code().owner().equals(model.thisClass().asSymbol())
                && site.code().methodName().startsWith("lambda$");
    }

    /** Adds a static bridge method to the host class, for a target that other classes may not be able to access. */
    private static void bridge(ClassBuilder type, String name, Site site, boolean isInterface) {
        MethodTypeDesc target = site.target();
        int access = isInterface ? ClassFile.ACC_PUBLIC : 0;
        type.withMethodBody(name, target, ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC | access, code -> {
            DirectMethodHandleDesc handle = site.code();
            ClassDesc owner = handle.owner();
            boolean constructs = handle.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR;
            if (constructs) code.new_(owner).dup();
            int slot = 0;
            for (ClassDesc parameter : target.parameterList()) {
                code.loadLocal(TypeKind.from(parameter), slot);
                slot += TypeKind.from(parameter).slotSize();
            }
            MethodTypeDesc looked = MethodTypeDesc.ofDescriptor(handle.lookupDescriptor());
            switch (handle.kind()) {
                case CONSTRUCTOR -> code.invokespecial(owner, "<init>", looked);
                case STATIC -> code.invokestatic(owner, handle.methodName(), looked);
                case INTERFACE_STATIC -> code.invokestatic(owner, handle.methodName(), looked, true);
                case VIRTUAL -> code.invokevirtual(owner, handle.methodName(), looked);
                case INTERFACE_VIRTUAL -> code.invokeinterface(owner, handle.methodName(), looked);
                case SPECIAL -> code.invokespecial(owner, handle.methodName(), looked, false);
                case INTERFACE_SPECIAL -> code.invokespecial(owner, handle.methodName(), looked, true);
                default -> throw new IllegalStateException("unsupported lambda method handle: " + handle);
            }
            code.return_(TypeKind.from(target.returnType()));
        });
    }

    private byte[] implementation(ClassDesc made, ClassDesc host, boolean isInterface, String target, Site site) {
        MethodTypeDesc factory = site.factory();
        return format.build(made, type -> {
            type.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SUPER | ClassFile.ACC_SYNTHETIC);
            type.withInterfaceSymbols(factory.returnType());
            MethodTypeDesc constructor = factory.changeReturnType(ConstantDescs.CD_void);
            for (int i = 0; i < factory.parameterCount(); i++) {
                type.withField("f" + i, factory.parameterType(i), ClassFile.ACC_PRIVATE | ClassFile.ACC_FINAL);
            }
            type.withMethodBody("<init>", constructor, ClassFile.ACC_PRIVATE, code -> {
                code.aload(0).invokespecial(ConstantDescs.CD_Object, "<init>", ConstantDescs.MTD_void);
                int slot = 1;
                for (int i = 0; i < factory.parameterCount(); i++) {
                    TypeKind kind = TypeKind.from(factory.parameterType(i));
                    code.aload(0).loadLocal(kind, slot).putfield(made, "f" + i, factory.parameterType(i));
                    slot += kind.slotSize();
                }
                code.return_();
            });
            if (factory.parameterCount() == 0) {
                type.withField(INSTANCE, made, ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_FINAL);
                type.withMethodBody(
                        "<clinit>",
                        ConstantDescs.MTD_void,
                        ClassFile.ACC_STATIC,
                        code -> code.new_(made)
                                .dup()
                                .invokespecial(made, "<init>", constructor)
                                .putstatic(made, INSTANCE, made)
                                .return_());
            }
            type.withMethodBody("of", factory, ClassFile.ACC_STATIC, code -> {
                if (factory.parameterCount() == 0) {
                    code.getstatic(made, INSTANCE, made).areturn();
                    return;
                }
                code.new_(made).dup();
                int slot = 0;
                for (ClassDesc parameter : factory.parameterList()) {
                    code.loadLocal(TypeKind.from(parameter), slot);
                    slot += TypeKind.from(parameter).slotSize();
                }
                code.invokespecial(made, "<init>", constructor).areturn();
            });
            type.withMethodBody(
                    site.method(),
                    site.erased(),
                    ClassFile.ACC_PUBLIC,
                    code -> call(code, made, host, isInterface, target, site));
        });
    }

    private static void call(
            CodeBuilder code, ClassDesc made, ClassDesc host, boolean isInterface, String target, Site site) {
        MethodTypeDesc type = site.target();
        int captured = site.factory().parameterCount();
        for (int i = 0; i < captured; i++) {
            ClassDesc field = site.factory().parameterType(i);
            code.aload(0).getfield(made, "f" + i, field);
            convert(code, field, type.parameterType(i));
        }
        int slot = 1;
        for (int i = 0; i < site.erased().parameterCount(); i++) {
            ClassDesc given = site.erased().parameterType(i);
            code.loadLocal(TypeKind.from(given), slot);
            slot += TypeKind.from(given).slotSize();
            convert(code, given, type.parameterType(captured + i));
        }
        code.invokestatic(host, target, type, isInterface);
        ClassDesc result = site.erased().returnType();
        if (result.equals(ConstantDescs.CD_void)) {
            switch (TypeKind.from(type.returnType()).slotSize()) {
                case 1 -> code.pop();
                case 2 -> code.pop2();
                default -> {}
            }
        } else {
            convert(code, type.returnType(), result);
        }
        code.return_(TypeKind.from(result));
    }

    private static void convert(CodeBuilder code, ClassDesc from, ClassDesc to) {
        if (from.equals(to)) return;
        if (from.isPrimitive()) {
            ClassDesc wrapper = WRAPPERS.get(from);
            code.invokestatic(wrapper, "valueOf", MethodTypeDesc.of(wrapper, from));
        } else if (to.isPrimitive()) {
            ClassDesc wrapper = WRAPPERS.get(to);
            code.checkcast(wrapper).invokevirtual(wrapper, to.displayName() + "Value", MethodTypeDesc.of(to));
        } else if (!to.equals(ConstantDescs.CD_Object)) {
            code.checkcast(to);
        }
    }
}
