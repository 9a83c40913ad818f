// Builds the objects that costs.go measures, and their prerequisites.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"
)

type object = map[string]any

const tokenPath = "/api/v1/namespaces/costs/serviceaccounts/default/token"

// pathOf returns a row's collection URL. Conversion rows use v2, so that the webhook is called.
func pathOf(r row) string {
	switch {
	case r["kind"] == "node":
		return "/api/v1/nodes"
	case r["kind"] == "configmap" || r["kind"] == "secret":
		return "/api/v1/namespaces/costs/" + r["kind"] + "s"
	case strings.HasSuffix(r["kind"], "pod"):
		return "/api/v1/namespaces/costs/pods"
	case r["with"] == "conversion":
		return "/apis/example.com/v2/namespaces/costs/reports"
	}
	return "/apis/example.com/v1/namespaces/costs/reports"
}

func prepare(r row) {
	post := func(path string, body object) { call(admin, "POST", path, must(json.Marshal(body))) }
	named := object{"name": "costs"}
	post("/api/v1/namespaces", object{"metadata": named})
	post("/api/v1/namespaces/costs/serviceaccounts", object{"metadata": object{"name": "default"}})
	post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", object{"metadata": named,
		"roleRef":  object{"kind": "ClusterRole", "name": "system:kube-scheduler"},
		"subjects": []object{{"kind": "ServiceAccount", "namespace": "costs", "name": "default"}}})
	hook := object{"url": "https://127.0.0.1:17444", "caBundle": must(os.ReadFile("pki/ca.crt"))}
	if strings.HasPrefix(pathOf(r), "/apis") {
		post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition(r["with"] == "conversion", hook))
		time.Sleep(3 * time.Second)
	}
	var makers sync.WaitGroup
	for first := range 8 {
		makers.Go(func() {
			for i := first; i < r.number("objects"); i += 8 {
				call(admin, "POST", pathOf(r), made(r, fmt.Sprint("o-", i)))
				if r["kind"] == "running pod" {
					call(admin, "PATCH", fmt.Sprint(pathOf(r), "/o-", i, "/status"), []byte(podStatus),
						"Content-Type", "application/merge-patch+json", "User-Agent", "kubelet")
				}
			}
		})
	}
	makers.Wait()
	if with := r["with"]; with == "validating" || with == "mutating" {
		post("/apis/admissionregistration.k8s.io/v1/"+with+"webhookconfigurations", object{"metadata": named,
			"webhooks": []object{{"name": "at-once.example.com", "sideEffects": "None",
				"admissionReviewVersions": []string{"v1"}, "clientConfig": hook,
				"rules": []object{{"apiGroups": []string{"", "example.com"}, "apiVersions": []string{"*"},
					"resources": []string{"*"}, "operations": []string{"CREATE", "UPDATE"}}}}}})
	}
	time.Sleep(time.Second)
}

// made builds an object with `fill` bytes of text, or `fill` variables, images, findings or rules.
func made(r row, name string) []byte {
	fill := r.number("fill")
	each := func(item func(i int) object) []object {
		items := make([]object, fill)
		for i := range items {
			items[i] = item(i)
		}
		return items
	}
	made := object{"metadata": object{"name": name, "annotations": object{"n": turn()},
		"labels": object{"app": "load", "pod-template-hash": "6d4cf56db6"}}}
	env := func(i int) object { return object{"name": fmt.Sprint("SETTING_", i), "value": strings.Repeat("v", 40)} }
	container := object{"name": "c", "image": "registry.example/app:1",
		"resources": object{"requests": object{"cpu": "100m", "memory": "200Mi"}}}
	switch r["kind"] {
	case "configmap":
		made["data"] = object{"text": strings.Repeat("v", fill)}
	case "secret":
		made["stringData"] = object{"text": strings.Repeat("v", fill)}
	case "pod":
		container["env"] = each(env)
		made["spec"] = object{"containers": []object{container}}
	case "running pod":
		probe := object{"httpGet": object{"path": "/healthz", "port": 8080}}
		container["env"], container["livenessProbe"], container["readinessProbe"] = each(env), probe, probe
		container["ports"] = []object{{"name": "http", "containerPort": 8080}}
		container["volumeMounts"] = []object{{"name": "config", "mountPath": "/etc/app"}}
		made["spec"] = object{"containers": []object{container}, "nodeName": "n0",
			"volumes": []object{{"name": "config", "configMap": object{"name": "app"}}}}
	case "node":
		made["status"] = object{"capacity": object{"cpu": "8", "memory": "32Gi", "pods": "110"},
			"images": each(func(i int) object {
				image := fmt.Sprint("registry.example/some/image-", i)
				return object{"names": []string{fmt.Sprintf("%s@sha256:%064d", image, i), image + ":v1.2.3"}, "sizeBytes": 123456789}
			})}
	case "report": // Like an image scanner's report: a list of findings with short fields.
		made["spec"] = object{"findings": each(func(i int) object {
			finding := object{}
			for field, value := range findingFields {
				finding[field] = value
			}
			finding["id"] = fmt.Sprintf("CVE-2024-%05d", i)
			return finding
		})}
	case "route": // A map of rules, each of which has its entry in managedFields.
		rules := object{}
		for i := range fill {
			rules[fmt.Sprint("rule-", i)] = object{"path": fmt.Sprint("/api/v1/shop/items/", i), "service": "backend.shop.svc", "weight": 100}
		}
		made["spec"] = object{"rules": rules}
	}
	if path := pathOf(r); strings.HasPrefix(path, "/apis") {
		made["apiVersion"], made["kind"] = path[len("/apis/"):len("/apis/example.com/v1")], "Report"
	}
	return must(json.Marshal(made))
}

var findingFields = map[string]string{"id": "", "resource": "libssl3", "installedVersion": "3.0.11-1",
	"fixedVersion": "3.0.13-1", "severity": "MEDIUM", "title": "openssl: excessive time spent checking invalid keys",
	"primaryLink": "https://advisories.example/cve-2024-00000", "published": "2024-01-15T12:15:00Z"}

// definition builds a CRD with a full schema, like a generated CRD.
func definition(isConverted bool, hook object) object {
	of := func(properties object) object { return object{"type": "object", "properties": properties} }
	text, finding := object{"type": "string"}, object{}
	for field := range findingFields {
		finding[field] = text
	}
	rule := of(object{"path": text, "service": text, "weight": object{"type": "integer"}})
	schema := object{"openAPIV3Schema": of(object{"spec": of(object{
		"findings": object{"type": "array", "items": of(finding)},
		"rules":    object{"type": "object", "additionalProperties": rule}})})}
	versions := []object{{"name": "v1", "served": true, "storage": true, "schema": schema}}
	spec := object{"group": "example.com", "scope": "Namespaced", "names": object{"plural": "reports", "kind": "Report"}}
	if isConverted {
		versions = append(versions, object{"name": "v2", "served": true, "storage": false, "schema": schema})
		spec["conversion"] = object{"strategy": "Webhook",
			"webhook": object{"clientConfig": hook, "conversionReviewVersions": []string{"v1"}}}
	}
	spec["versions"] = versions
	return object{"metadata": object{"name": "reports.example.com"}, "spec": spec}
}

var podStatus = strings.ReplaceAll(`{"status":{"phase":"Running","hostIP":"10.1.0.1","podIP":"10.0.0.1",
	"startTime":NOW,"conditions":[
	{"type":"PodReadyToStartContainers","status":"True","lastTransitionTime":NOW},
	{"type":"Initialized","status":"True","lastTransitionTime":NOW},
	{"type":"Ready","status":"True","lastTransitionTime":NOW},
	{"type":"ContainersReady","status":"True","lastTransitionTime":NOW},
	{"type":"PodScheduled","status":"True","lastTransitionTime":NOW}],
	"containerStatuses":[{"name":"c","ready":true,"started":true,"restartCount":0,"image":"registry.example/app:1",
	"containerID":"containerd://0123456789012345678901234567890123456789012345678901234567890123",
	"imageID":"registry.example/app@sha256:0123456789012345678901234567890123456789012345678901234567890123",
	"state":{"running":{"startedAt":NOW}}}]}}`, "NOW", `"2025-01-15T12:15:00Z"`)
