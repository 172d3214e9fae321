import { mount } from "svelte";
import App from "./App.svelte";
import { keepScrollPositions } from "./scroll";
import "./style.css";

mount(App, { target: document.body });
keepScrollPositions();
