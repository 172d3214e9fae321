package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Recognizes the records and beans whose JSON properties are exactly their fields. Every field is
 * public or has a getter, and the getters, setters and constructors with parameters only pass
 * values on.
 */
public final class DataClasses {
  private static final PerClass<Boolean> RESULTS = new PerClass<>(DataClasses::inspect);

  /** Other interfaces, such as {@code Iterable}, can select another form of JSON. */
  private static final Set<Class<?>> INTERFACES =
      Set.of(Serializable.class, Cloneable.class, Comparable.class);

  /** For a field such as {@code xAxis}, Jackson can derive another name from the getter. */
  private static final Pattern FIELD_NAME = Pattern.compile("[a-z]([a-z0-9]\\w*)?");

  private static final Pattern ACCESSOR_NAME = Pattern.compile("(get|is|set)(.+)");
  private static final Pattern JSON_ANNOTATION = Pattern.compile("jackson|^java\\.beans|^kotlin");

  private final Class<?> type;
  private final ClassCode code;
  private final Map<String, Field> fields = new HashMap<>();

  private DataClasses(Class<?> type) {
    this.type = type;
    code = new ClassCode(type);
    ClassFields.of(type).all().forEach(field -> fields.put(field.getName(), field));
  }

  public static boolean contains(Class<?> type) {
    return RESULTS.get(type);
  }

  private static boolean inspect(Class<?> type) {
    try {
      return !type.isArray() && !type.isInterface() && new DataClasses(type).isData();
    } catch (TypeNotPresentException | LinkageError e) {
      return false; // A signature mentions an optional dependency.
    }
  }

  private boolean isData() {
    ClassFields declared = ClassFields.of(type);
    List<Constructor<?>> constructors = List.of(type.getDeclaredConstructors());
    List<Method> methods = new ArrayList<>();
    ClassCode.hierarchy(type).forEach(each -> methods.addAll(List.of(each.getDeclaredMethods())));

    List<AnnotatedElement> elements = new ArrayList<>(ClassCode.hierarchy(type));
    Stream.of(declared.all(), constructors, methods).forEach(elements::addAll);
    constructors.forEach(each -> elements.addAll(List.of(each.getParameters())));

    boolean isConstructible =
        type.isRecord()
            ? constructors.size() == 1
            : declared.jdkBase() == Object.class
                && constructors.stream().anyMatch(each -> each.getParameterCount() == 0);
    return isConstructible
        && declared.isAccessible()
        && declared.all().size() == fields.size()
        && INTERFACES.containsAll(ClassUtils.getAllInterfacesForClassAsSet(type))
        && elements.stream().flatMap(DataClasses::annotations).noneMatch(DataClasses::affectsJson)
        && declared.all().stream().allMatch(this::isProperty)
        && constructors.stream().allMatch(this::passesValuesOn)
        && methods.stream().allMatch(this::isIgnoredOrPlainAccessor);
  }

  private static Stream<Class<? extends Annotation>> annotations(AnnotatedElement element) {
    return Stream.of(element.getAnnotations()).map(Annotation::annotationType);
  }

  /** The application's own annotation can be a bundle of Jackson's annotations. */
  private static boolean affectsJson(Class<? extends Annotation> annotation) {
    return Stream.concat(Stream.of(annotation), annotations(annotation))
        .anyMatch(each -> JSON_ANNOTATION.matcher(each.getName()).find());
  }

  private boolean isProperty(Field field) {
    if (Hooks.isTransient(field)
        || field.isSynthetic()
        || !FIELD_NAME.matcher(field.getName()).matches()) {
      return false;
    }
    if (type.isRecord()) {
      return hasGetter(field, field.getName());
    }
    String suffix = StringUtils.capitalize(field.getName());
    return Modifier.isPublic(field.getModifiers())
        || hasGetter(field, "get" + suffix)
        || (field.getType() == boolean.class && hasGetter(field, "is" + suffix));
  }

  private boolean hasGetter(Field field, String name) {
    return Stream.of(type.getMethods())
        .anyMatch(method -> method.getName().equals(name) && isGetter(method, field));
  }

  private boolean isGetter(Method method, Field field) {
    return method.getParameterCount() == 0
        && method.getGenericReturnType().equals(field.getGenericType())
        && code.onlyReturns(method, field.getName());
  }

  /** A constructor without parameters may set defaults, because JSON overwrites every field. */
  private boolean passesValuesOn(Constructor<?> constructor) {
    List<Parameter> parameters = List.of(constructor.getParameters());
    return parameters.isEmpty()
        || (parameters.stream().allMatch(each -> hasTypeOfField(each, each.getName()))
            && code.onlyAssigns(constructor, parameters.stream().map(Parameter::getName).toList()));
  }

  private boolean hasTypeOfField(Parameter parameter, String name) {
    Field field = fields.get(name);
    return field != null && field.getGenericType().equals(parameter.getParameterizedType());
  }

  private boolean isIgnoredOrPlainAccessor(Method method) {
    Matcher accessor = ACCESSOR_NAME.matcher(method.getName());
    if (!accessor.matches() || Modifier.isStatic(method.getModifiers())) {
      return true;
    }
    String name = StringUtils.uncapitalize(accessor.group(2));
    if (accessor.group(1).equals("set")) {
      return method.getParameterCount() != 1
          || (hasTypeOfField(method.getParameters()[0], name)
              && code.onlyAssigns(method, List.of(name)));
    }
    Field field = fields.get(name);
    return method.getParameterCount() != 0 || (field != null && isGetter(method, field));
  }
}
