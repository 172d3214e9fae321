package dev.trimaran.spring.events;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * Finds the {@link EventHandler} or {@link ScheduledJob} methods of lazy beans that are declared by
 * a supertype, such as an interface. Creating all lazy beans would reveal them, but defeat lazy
 * initialization. Only those are created whose configuration class refers to a subtype with such
 * methods. Any other such bean fails when it is created, because its workers have not started.
 *
 * @param found the names of the beans whose methods are known
 */
record LazyWorkers(
    ConfigurableListableBeanFactory beans,
    Class<? extends Annotation> annotation,
    Set<String> found)
    implements BeanPostProcessor {

  /** Returns the annotated methods of all beans, and rejects any that appear later. */
  static <A extends Annotation> List<BeanMethod<A>> findAll(
      ConfigurableListableBeanFactory beans, Class<A> annotation) {
    var lazy = new LazyWorkers(beans, annotation, ConcurrentHashMap.newKeySet());
    lazy.createLikelyBeans();
    List<BeanMethod<A>> methods = BeanMethod.find(beans, annotation, true);
    methods.forEach(method -> lazy.found.add(method.beanName()));
    beans.addBeanPostProcessor(lazy);
    return methods;
  }

  private void createLikelyBeans() {
    Map<Class<?>, List<Class<?>>> byConfiguration = new HashMap<>();
    for (String name : beans.getBeanDefinitionNames()) {
      if (!beans.containsSingleton(name)
          && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && definition.isSingleton()
          && definition.getResolvedFactoryMethod() instanceof Method factory
          && !Modifier.isFinal(factory.getReturnType().getModifiers())
          && byConfiguration
              .computeIfAbsent(factory.getDeclaringClass(), this::workerClassesIn)
              .stream()
              .anyMatch(factory.getReturnType()::isAssignableFrom)) {
        beans.getBean(name);
      }
    }
  }

  private List<Class<?>> workerClassesIn(Class<?> configuration) {
    List<Class<?>> classes = new ArrayList<>();
    if (configuration.getName().startsWith("org.springframework.boot.")) {
      return classes;
    }
    try (InputStream file =
        configuration.getResourceAsStream(ClassUtils.getClassFileName(configuration))) {
      if (file != null) {
        for (var entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
          if (entry instanceof ClassEntry referenced) {
            String name = referenced.asInternalName().replace('/', '.');
            addIfWorker(name, configuration.getClassLoader(), classes);
          }
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // The check at the bean's creation remains.
    }
    return classes;
  }

  private void addIfWorker(String name, ClassLoader loader, List<Class<?>> classes) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      if (!BeanMethod.methodsOf(type, annotation).isEmpty()) {
        classes.add(type);
      }
    } catch (ClassNotFoundException | LinkageError e) {
      // A configuration class may refer to optional classes that are absent.
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (!found.contains(name)
        && beans.containsBeanDefinition(name)
        && !BeanMethod.methodsOf(type, annotation).isEmpty()) {
      throw new IllegalStateException(
          """
          the @%s methods of the bean '%s' do not run, because its class was unknown when \
          the workers started. Declare %s as the return type of its @Bean method, or make the bean \
          a singleton with @Lazy(false)\
          """
              .formatted(annotation.getSimpleName(), name, type.getName()));
    }
    return bean;
  }
}
